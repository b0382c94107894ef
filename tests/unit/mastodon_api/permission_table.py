"""The status of each route of Mastodon's API for each role, and the scope that the route needs.

Each line of statuses applies to the routes below it. `guest` has no token, and `app` has an app's
own token. The objects in the routes are the `owner`'s, and `other` has no relation to them. An
account in a route is a third user. These roles have a token with exactly the route's scope.

A token with all other scopes gets 403, and a revoked token gets 401. A route with the scope `-`
ignores tokens, and a route with `any` accepts every valid token.
"""

TABLE = """
guest  app    owner  other

# Public.
200    200    200    200
    GET    /api/v1/instance                                        -
    GET    /api/v1/instance/rules                                  -
    GET    /api/v1/instance/extended_description                   -
    GET    /api/v1/instance/privacy_policy                         -
    GET    /api/v1/instance/languages                              -
    GET    /api/v1/instance/translation_languages                  -
    GET    /api/v1/instance/peers                                  -
    GET    /api/v1/custom_emojis                                   -
    GET    /api/v1/directory                                       -
    GET    /api/v1/trends/statuses                                 -
    GET    /api/v1/trends/links                                    -
    GET    /api/v1/accounts/<id>/endorsements                      -
    GET    /api/v2/instance                                        -
    GET    /.well-known/nodeinfo                                   -
    GET    /nodeinfo/2.0                                           -
    GET    /.well-known/oauth-authorization-server                 -
    POST   /api/v1/apps                                            -
    POST   /oauth/token                                            -
    POST   /oauth/revoke                                           -
    GET    /api/v1/accounts                                        read:accounts
    GET    /api/v2/search                                          read:search
    GET    /api/v1/accounts/lookup                                 read:accounts
    GET    /api/v1/accounts/<id>                                   read:accounts
    GET    /api/v1/accounts/<id>/followers                         read:accounts
    GET    /api/v1/accounts/<id>/following                         read:accounts
    GET    /api/v1/accounts/<id>/featured_tags                     read:accounts
    GET    /api/v1/statuses/<id>/reblogged_by                      read:accounts
    GET    /api/v1/statuses/<id>/favourited_by                     read:accounts
    GET    /api/v1/statuses                                        read:statuses
    GET    /api/v1/statuses/<id>                                   read:statuses
    GET    /api/v1/statuses/<id>/context                           read:statuses
    GET    /api/v1/statuses/<id>/history                           read:statuses
    GET    /api/v1/statuses/<id>/quotes                            read:statuses
    GET    /api/v1/polls/<id>                                      read:statuses
    GET    /api/v1/accounts/<id>/statuses                          read:statuses
    GET    /api/v1/timelines/public                                read:statuses
    GET    /api/v1/timelines/tag/<name>                            read:statuses
    GET    /api/v1/tags/<name>                                     any
    GET    /api/v1/trends                                          any
    GET    /api/v1/trends/tags                                     any

401    200    200    200
    GET    /api/v1/apps/verify_credentials                         any

401    200    403    403
    POST   /api/v1/accounts                                        write:accounts

# For every user.
401    401    200    200
    POST   /api/v1/push/subscription                               push
    DELETE /api/v1/push/subscription                               push
    GET    /api/v1/accounts/verify_credentials                     profile
    GET    /oauth/userinfo                                         profile
    POST   /oauth/userinfo                                         profile
    GET    /api/v1/announcements                                   any
    POST   /api/v1/announcements/<id>/dismiss                      write:accounts
    GET    /api/v1/preferences                                     read:accounts
    GET    /api/v1/suggestions                                     read:accounts
    GET    /api/v1/endorsements                                    read:accounts
    GET    /api/v1/featured_tags                                   read:accounts
    GET    /api/v1/featured_tags/suggestions                       read:accounts
    GET    /api/v1/accounts/search                                 read:accounts
    GET    /api/v2/suggestions                                     read:accounts
    PATCH  /api/v1/accounts/update_credentials                     write:accounts
    DELETE /api/v1/profile/avatar                                  write:accounts
    DELETE /api/v1/profile/header                                  write:accounts
    POST   /api/v1/featured_tags                                   write:accounts
    POST   /api/v1/tags/<name>/feature                             write:accounts
    POST   /api/v1/tags/<name>/unfeature                           write:accounts
    POST   /api/v1/accounts/<id>/note                              write:accounts
    POST   /api/v1/accounts/<id>/unpin                             write:accounts
    POST   /api/v1/accounts/<id>/unendorse                         write:accounts
    DELETE /api/v1/suggestions/<id>                                write:accounts
    POST   /api/v1/statuses/<id>/unpin                             write:accounts
    GET    /api/v1/accounts/relationships                          read:follows
    GET    /api/v1/accounts/familiar_followers                     read:follows
    GET    /api/v1/follow_requests                                 read:follows
    GET    /api/v1/followed_tags                                   read:follows
    POST   /api/v1/accounts/<id>/follow                            write:follows
    POST   /api/v1/accounts/<id>/unfollow                          write:follows
    POST   /api/v1/accounts/<id>/remove_from_followers             write:follows
    POST   /api/v1/follow_requests/<id>/reject                     write:follows
    POST   /api/v1/tags/<name>/follow                              write:follows
    POST   /api/v1/tags/<name>/unfollow                            write:follows
    GET    /api/v1/blocks                                          read:blocks
    GET    /api/v1/domain_blocks                                   read:blocks
    POST   /api/v1/accounts/<id>/block                             write:blocks
    POST   /api/v1/accounts/<id>/unblock                           write:blocks
    GET    /api/v1/mutes                                           read:mutes
    POST   /api/v1/accounts/<id>/mute                              write:mutes
    POST   /api/v1/accounts/<id>/unmute                            write:mutes
    POST   /api/v1/statuses/<id>/mute                              write:mutes
    POST   /api/v1/statuses/<id>/unmute                            write:mutes
    GET    /api/v1/timelines/home                                  read:statuses
    GET    /api/v1/conversations                                   read:statuses
    GET    /api/v1/markers                                         read:statuses
    GET    /api/v1/scheduled_statuses                              read:statuses
    GET    /api/v1/statuses/<id>/source                            read:statuses
    POST   /api/v1/statuses                                        write:statuses
    POST   /api/v1/markers                                         write:statuses
    POST   /api/v1/statuses/<id>/reblog                            write:statuses
    POST   /api/v1/statuses/<id>/unreblog                          write:statuses
    GET    /api/v1/favourites                                      read:favourites
    POST   /api/v1/statuses/<id>/favourite                         write:favourites
    POST   /api/v1/statuses/<id>/unfavourite                       write:favourites
    GET    /api/v1/bookmarks                                       read:bookmarks
    POST   /api/v1/statuses/<id>/bookmark                          write:bookmarks
    POST   /api/v1/statuses/<id>/unbookmark                        write:bookmarks
    POST   /api/v1/media                                           write:media
    POST   /api/v2/media                                           write:media
    GET    /api/v1/lists                                           read:lists
    GET    /api/v1/accounts/<id>/lists                             read:lists
    POST   /api/v1/lists                                           write:lists
    GET    /api/v1/filters                                         read:filters
    GET    /api/v2/filters                                         read:filters
    GET    /api/v2/filters/<id>/statuses                           read:filters
    POST   /api/v1/filters                                         write:filters
    POST   /api/v2/filters                                         write:filters
    GET    /api/v1/notifications                                   read:notifications
    GET    /api/v2/notifications                                   read:notifications
    GET    /api/v1/notifications/unread_count                      read:notifications
    GET    /api/v2/notifications/unread_count                      read:notifications
    GET    /api/v1/notifications/requests                          read:notifications
    GET    /api/v1/notifications/requests/merged                   read:notifications
    POST   /api/v1/notifications/requests/accept                   write:notifications
    POST   /api/v1/notifications/requests/dismiss                  write:notifications
    GET    /api/v1/notifications/policy                            read:notifications
    PATCH  /api/v1/notifications/policy                            write:notifications
    PUT    /api/v1/notifications/policy                            write:notifications
    GET    /api/v2/notifications/policy                            read:notifications
    PATCH  /api/v2/notifications/policy                            write:notifications
    PUT    /api/v2/notifications/policy                            write:notifications
    GET    /api/v2/notifications/<key>/accounts                    read:notifications
    POST   /api/v1/notifications/clear                             write:notifications
    POST   /api/v2/notifications/clear                             write:notifications
    POST   /api/v1/reports                                         write:reports

# Others cannot tell that the owner's private objects exist.
401    401    200    404
    POST   /api/v1/follow_requests/<id>/authorize                  write:follows
    DELETE /api/v1/featured_tags/<id>                              write:accounts
    POST   /api/v1/conversations/<id>/read                         write:conversations
    POST   /api/v1/conversations/<id>/unread                       write:conversations
    DELETE /api/v1/conversations/<id>                              write:conversations
    GET    /api/v1/scheduled_statuses/<id>                         read:statuses
    PUT    /api/v1/scheduled_statuses/<id>                         write:statuses
    DELETE /api/v1/scheduled_statuses/<id>                         write:statuses
    GET    /api/v1/media/<id>                                      write:media
    PUT    /api/v1/media/<id>                                      write:media
    GET    /api/v1/lists/<id>                                      read:lists
    GET    /api/v1/lists/<id>/accounts                             read:lists
    GET    /api/v1/timelines/list/<id>                             read:lists
    PUT    /api/v1/lists/<id>                                      write:lists
    POST   /api/v1/lists/<id>/accounts                             write:lists
    DELETE /api/v1/lists/<id>                                      write:lists
    DELETE /api/v1/lists/<id>/accounts                             write:lists
    GET    /api/v1/filters/<id>                                    read:filters
    GET    /api/v2/filters/<id>                                    read:filters
    GET    /api/v2/filters/<id>/keywords                           read:filters
    GET    /api/v2/filters/keywords/<id>                           read:filters
    PUT    /api/v1/filters/<id>                                    write:filters
    PUT    /api/v2/filters/<id>                                    write:filters
    PUT    /api/v2/filters/keywords/<id>                           write:filters
    POST   /api/v2/filters/<id>/keywords                           write:filters
    DELETE /api/v1/filters/<id>                                    write:filters
    DELETE /api/v2/filters/<id>                                    write:filters
    DELETE /api/v2/filters/keywords/<id>                           write:filters
    GET    /api/v1/notifications/<id>                              read:notifications
    GET    /api/v2/notifications/<key>                             read:notifications
    POST   /api/v1/notifications/<id>/dismiss                      write:notifications
    POST   /api/v2/notifications/<key>/dismiss                     write:notifications
    GET    /api/v1/notifications/requests/<id>                     read:notifications
    POST   /api/v1/notifications/requests/<id>/accept              write:notifications
    POST   /api/v1/notifications/requests/<id>/dismiss             write:notifications

# A push subscription belongs to one access token, and these roles' tokens have not subscribed.
401    401    404    404
    GET    /api/v1/push/subscription                               push
    PUT    /api/v1/push/subscription                               push

401    401    200    403
    PUT    /api/v1/statuses/<id>                                   write:statuses
    DELETE /api/v1/statuses/<id>                                   write:statuses
    POST   /api/v1/statuses/<id>/pin                               write:accounts
    PUT    /api/v1/statuses/<id>/interaction_policy                write:statuses

401    401    403    200
    POST   /api/v1/polls/<id>/votes                                write:statuses

401    401    404    403
    POST   /api/v1/statuses/<id>/quotes/<quote_id>/revoke          write:statuses

# This server does not support these features.
401    401    422    422
    DELETE /api/v1/domain_blocks                                   write:blocks
    POST   /api/v1/domain_blocks                                   write:blocks
    PUT    /api/v1/announcements/<id>/reactions/<name>             write:favourites
    DELETE /api/v1/announcements/<id>/reactions/<name>             write:favourites
    POST   /api/v1/accounts/<id>/endorse                           write:accounts
    POST   /api/v1/accounts/<id>/pin                               write:accounts
    POST   /api/v2/filters/<id>/statuses                           write:filters
"""
