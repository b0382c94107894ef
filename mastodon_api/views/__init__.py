"""One module for each family of endpoints. Importing a module declares its endpoints."""

from mastodon_api.views import apps
