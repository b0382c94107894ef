"""Makes requests to other servers, and keeps them away from the site's own network."""
