"""Reports, and moderators' actions as people see them."""
