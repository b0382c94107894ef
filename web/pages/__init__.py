"""The code that all views share: decorators, rendering, error pages, forms and redirects."""
