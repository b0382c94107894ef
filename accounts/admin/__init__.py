from accounts.admin import admission, site_pages, users
