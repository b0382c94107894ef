from accounts.admin import admission, groups, site_pages, users
