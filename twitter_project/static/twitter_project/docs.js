"use strict";

// Swagger UI does not load before iOS 16.4. The page then keeps its link to the schema.
window.SwaggerUIBundle?.({
  url: document.getElementById("swagger-ui").dataset.schema,
  dom_id: "#swagger-ui",
  // Deep links stay off: Swagger UI would log an error per name with an underscore.
  persistAuthorization: true,
  validatorUrl: null, // the validator would send the schema to another server
});
