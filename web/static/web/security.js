// A reload would send the form again, and replace the codes that the user has just saved.
if (document.getElementById("codes")) history.replaceState(history.state, "", "/settings/security");
