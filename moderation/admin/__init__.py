from moderation.admin import log, queue
