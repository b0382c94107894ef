// Labels the cells of a list, because admin_lists.css hides its headings on a phone.
for (const [column, label] of Object.entries(document.querySelector("#card-labels").dataset)) {
  for (const cell of document.querySelectorAll(`#result_list .field-${column}`)) cell.dataset.label = label;
}
for (const cell of document.querySelectorAll("#result_list td")) cell.classList.toggle("blank", cell.textContent === "-");
