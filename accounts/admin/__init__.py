from accounts.admin import (
    admission,
    announcements,
    follows,
    groups,
    site_pages,
    site_profile,
    users,
)
