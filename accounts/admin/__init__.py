from accounts.admin import (
    admission,
    announcements,
    follows,
    roles,
    site_pages,
    site_profile,
    users,
)
