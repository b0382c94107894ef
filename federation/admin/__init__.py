"""The admin's pages. `twitter_project.urls` registers them only if the site federates."""
