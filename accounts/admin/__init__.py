from accounts.admin import admission, announcements, groups, site_pages, site_profile, users
