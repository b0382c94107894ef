"""The expected response to each role, for every route and method.

The objects in the routes are the owner's: a tweet by the owner, a follow of a user that the owner
follows, and a closed group that the owner leads, but which does not have the tweet.

`nobody` has no token, `other` is a signed-in user without a relation to the objects,
`suspended` has a token from before the suspension, `staff` is a superuser. The tests
fail for a route, method or RPC without a row, and for a row whose route or RPC does not exist.
"""

ROLES = ("nobody", "owner", "other", "suspended", "staff")

# These requests use a bearer token, which gives staff no extra rights. This server can't keep
# connections of live updates open, so users who may connect get a 503. All sessions are confirmed.
# Nobody has a second factor, and staff get their first one from the operator.
API = """
                                                            nobody  owner  other  suspended  staff
GET     /docs                                               200     200    200    200        200
GET     /schema                                             200     200    200    200        200
GET     /health                                             200     200    200    200        200
GET     /ready                                              200     200    200    200        200
GET     /static/<path>                                      404     404    404    404        404

POST    /users/register                                     200     200    200    200        200
POST    /users/login                                        401     200    200    401        200
POST    /users/refresh                                      401     200    200    401        200
POST    /users/logout                                       401     204    204    204        204
POST    /users/forgot                                       204     204    204    204        204
POST    /users/reset                                        422     200    200    422        200
DELETE  /users/me/sessions                                  401     204    204    401        204
GET     /users/me/apps                                      401     200    200    401        200
DELETE  /users/me/apps/<app_id>                             401     204    204    401        204
GET     /hello                                              401     200    200    401        200

GET     /users/me/sessions                                  401     200    200    401        200
DELETE  /users/me/sessions/<session_id>                     401     204    404    401        404
POST    /users/me/confirm                                   401     204    204    401        204
GET     /users/me/factors                                   401     200    200    401        200
POST    /users/me/factors                                   401     409    409    401        403
DELETE  /users/me/factors                                   401     204    204    401        204
POST    /users/me/factors/authenticator/key                 401     200    200    401        403
POST    /users/me/factors/authenticator                     401     409    409    401        403
DELETE  /users/me/factors/authenticator                     401     204    204    401        204
DELETE  /users/me/factors/passkeys/<passkey_id>             401     404    404    401        404
POST    /users/me/factors/recovery-codes                    401     409    409    401        409

GET     /users/me                                           401     200    200    401        200
PATCH   /users/me                                           401     200    200    401        200
DELETE  /users/me                                           401     204    204    401        409
GET     /users/me/email                                     401     200    200    401        200
POST    /users/me/email                                     401     200    200    401        200
DELETE  /users/me/email/pending                             401     200    200    401        200
POST    /users/me/email/resend                              401     204    204    401        204
POST    /users/me/email/confirm                             401     200    403    401        403
POST    /users/email/release                                422     422    422    422        422
GET     /site                                               200     200    200    401        200
GET     /users/me/announcements                             401     200    200    401        200
POST    /users/me/announcements/<announcement_id>/read      401     204    204    401        204
POST    /users/me/password                                  401     204    204    401        204
POST    /users/me/username                                  401     200    200    401        200
GET     /users/<name>                                       200     200    200    401        200
GET     /users                                              200     200    200    401        200
GET     /tweets                                             200     200    200    401        200
GET     /users/<name>/tweets                                200     200    200    401        200
GET     /users/<name>/tweets/public                         200     200    200    401        200
GET     /users/<name>/followers                             200     200    200    401        200
GET     /users/<name>/following                             200     200    200    401        200
GET     /users/me/blocks                                    401     200    200    401        200
GET     /users/me/mutes                                     401     200    200    401        200
GET     /directory                                          401     404    404    401        404
GET     /users/me/suggestions                               401     200    200    401        200
GET     /users/me/tags                                      401     200    200    401        200
POST    /tags/<tag>/follow                                  401     200    200    401        200
DELETE  /tags/<tag>/follow                                  401     200    200    401        200
GET     /users/me/follow-requests                           401     200    200    401        200
POST    /users/me/follow-requests/<name>                    401     400    404    401        404
DELETE  /users/me/follow-requests/<name>                    401     400    200    401        200
DELETE  /users/me/followers/<name>                          401     400    200    401        200
POST    /users/<name>/follow                                401     400    200    401        200
PATCH   /users/<name>/follow                                401     400    422    401        422
DELETE  /users/<name>/follow                                401     200    200    401        200
POST    /users/<name>/block                                 401     400    200    401        200
DELETE  /users/<name>/block                                 401     400    200    401        200
POST    /users/<name>/mute                                  401     400    200    401        200
DELETE  /users/<name>/mute                                  401     400    200    401        200
POST    /users/<name>/note                                  401     400    200    401        200

GET     /users/me/filters                                   401     200    200    401        200
POST    /users/me/filters                                   401     200    200    401        200
GET     /users/me/filters/<filter_id>                       401     200    404    401        404
PATCH   /users/me/filters/<filter_id>                       401     200    404    401        404
DELETE  /users/me/filters/<filter_id>                       401     204    404    401        404
GET     /users/me/lists                                     401     200    200    401        200
POST    /users/me/lists                                     401     200    200    401        200
GET     /lists/<list_id>                                    401     200    404    401        404
PATCH   /lists/<list_id>                                    401     200    404    401        404
DELETE  /lists/<list_id>                                    401     204    404    401        404
GET     /lists/<list_id>/feed                               401     200    404    401        404
GET     /lists/<list_id>/members                            401     200    404    401        404
POST    /lists/<list_id>/members/<name>                     401     200    404    401        404
DELETE  /lists/<list_id>/members/<name>                     401     200    404    401        404

GET     /users/me/groups                                    401     200    200    401        200
POST    /users/me/groups                                    401     403    403    401        200
GET     /groups/<group_id>                                  401     200    200    401        200
PATCH   /groups/<group_id>                                  401     200    403    401        200
DELETE  /groups/<group_id>                                  401     403    403    401        204
GET     /groups/<group_id>/feed                             401     200    403    401        403
GET     /groups/<group_id>/members                          401     200    403    401        200
POST    /groups/<group_id>/members                          401     200    403    401        200
PATCH   /groups/<group_id>/members/<name>                   401     204    403    401        204
DELETE  /groups/<group_id>/members/<name>                   401     204    403    401        204
POST    /groups/<group_id>/membership                       401     200    403    401        403
PATCH   /groups/<group_id>/membership                       401     204    404    401        404
DELETE  /groups/<group_id>/membership                       401     200    200    401        200
POST    /groups/<group_id>/pins/<tweet_id>                  401     404    404    401        404
DELETE  /groups/<group_id>/pins/<tweet_id>                  401     404    404    401        404

GET     /follow                                             401     200    200    401        200
POST    /follow                                             401     400    200    401        200
DELETE  /follow/<following_id>                              401     204    404    401        404
GET     /following                                          401     200    200    401        200

GET     /tweet                                              401     200    200    401        200
POST    /tweet                                              401     200    200    401        200
GET     /tweet/<tweet_id>                                   200     200    200    401        200
PATCH   /tweet/<tweet_id>                                   401     200    403    401        403
DELETE  /tweet/<tweet_id>/link-preview                      401     200    403    401        403
DELETE  /tweet/<tweet_id>                                   401     200    403    401        403
POST    /tweet/<tweet_id>/reply                             401     200    200    401        200
POST    /tweet/<tweet_id>/vote                              401     403    200    401        200
DELETE  /tweet/<tweet_id>/vote                              401     409    409    401        409
GET     /tweet/<tweet_id>/voters                            401     404    404    401        404
GET     /tweet/<tweet_id>/unanswered                        401     404    404    401        404
POST    /tweet/<tweet_id>/like                              401     200    200    401        200
DELETE  /tweet/<tweet_id>/like                              401     200    200    401        200
POST    /tweet/<tweet_id>/repost                            401     200    200    401        200
DELETE  /tweet/<tweet_id>/repost                            401     200    200    401        200
POST    /tweet/<tweet_id>/bookmark                          401     200    200    401        200
DELETE  /tweet/<tweet_id>/bookmark                          401     200    200    401        200
POST    /tweet/<tweet_id>/pin                               401     200    403    401        403
PATCH   /tweet/<tweet_id>/policy                            401     200    403    401        403
DELETE  /tweet/<tweet_id>/quotes/<quote_id>                 401     404    403    401        403
DELETE  /tweet/<tweet_id>/pin                               401     200    200    401        200
POST    /tweet/<tweet_id>/mute                              401     200    200    401        200
DELETE  /tweet/<tweet_id>/mute                              401     200    200    401        200
GET     /tweet/<tweet_id>/history                           200     200    200    401        200
GET     /tweet/<tweet_id>/likes                             200     200    200    401        200
GET     /tweet/<tweet_id>/reposts                           200     200    200    401        200
GET     /tweet/<tweet_id>/quotes                            200     200    200    401        200

POST    /threads                                            401     200    200    401        200
GET     /users/me/drafts                                    401     200    200    401        200
POST    /users/me/drafts                                    401     200    200    401        200
GET     /users/me/scheduled                                 401     200    200    401        200
POST    /users/me/scheduled                                 401     200    200    401        200
GET     /users/me/drafts/<draft_id>                         401     200    404    401        404
PATCH   /users/me/drafts/<draft_id>                         401     200    404    401        404
DELETE  /users/me/drafts/<draft_id>                         401     200    404    401        404
POST    /users/me/drafts/<draft_id>/publish                 401     200    404    401        404

GET     /users/me/conversations                             401     200    200    401        200
GET     /users/me/conversations/unread                      401     200    200    401        200
GET     /users/me/conversations/lookup                      401     200    200    401        200
PATCH   /users/me/conversations/<conversation_id>           401     200    404    401        404
GET     /users/me/conversations/<conversation_id>           401     200    404    401        404
POST    /users/me/conversations/<conversation_id>/read      401     200    404    401        404

GET     /users/me/bookmarks                                 401     200    200    401        200
GET     /users/me/likes                                     401     200    200    401        200
GET     /users/me/auto-deletion                             401     200    200    401        200
PUT     /users/me/auto-deletion                             401     200    200    401        200
DELETE  /users/me/auto-deletion                             401     204    204    401        204
GET     /users/me/auto-deletion/preview                     401     200    200    401        200
GET     /tags/<tag>/tweets                                  200     200    200    401        200
GET     /search/users                                       401     200    200    401        200
GET     /search/tags                                        401     200    200    401        200
GET     /search/tags/names                                  401     200    200    401        200
GET     /trends                                             200     200    200    401        200
GET     /trends/tweets                                      200     200    200    401        200
GET     /public                                             200     200    200    401        200

GET     /users/me/notifications                             401     200    200    401        200
GET     /users/me/notifications/unread                      401     200    200    401        200
POST    /users/me/notifications/read                        401     200    200    401        200
POST    /users/me/notifications/read-each                   401     200    200    401        200
DELETE  /users/me/notifications/<notification_id>           401     204    404    401        404
GET     /users/me/notifications/policy                      401     200    200    401        200
PATCH   /users/me/notifications/policy                      401     200    200    401        200
GET     /users/me/notifications/mail                        401     200    200    401        200
PUT     /users/me/notifications/mail                        401     200    200    401        200
GET     /users/me/notifications/requests                    401     200    200    401        200
GET     /users/me/notifications/requests/<request_id>       401     200    404    401        404
POST    /users/me/notifications/requests/accept             401     200    200    401        200
POST    /users/me/notifications/requests/dismiss            401     200    200    401        200
POST    /users/me/notifications/requests/dismiss-all        401     204    204    401        204

POST    /reports                                            401     422    200    401        200
GET     /reports                                            401     200    200    401        200
GET     /users/me/queue                                     401     403    403    401        200
GET     /users/me/moderation                                401     200    200    401        200
POST    /users/me/moderation/<action_id>/answer             401     200    404    401        404
POST    /users/login/suspended                              401     401    401    200        401
POST    /suspension/actions                                 401     401    401    200        401
POST    /suspension/actions/<action_id>/answer              401     401    401    404        401

POST    /media                                              401     200    200    401        200
GET     /media/<media_id>                                   401     200    404    401        404
PATCH   /media/<media_id>                                   401     200    404    401        404
GET     /media/<media_id>/file                              401     200    404    401        404
POST    /media/link-previews                                401     200    200    401        200
GET     /media/files/<file_name>                            200     200    200    200        200

POST    /users/me/export                                    401     202    202    401        202
GET     /users/me/export                                    401     200    404    401        404
POST    /users/me/import                                    401     202    202    401        202
GET     /users/me/jobs                                      401     200    200    401        200
GET     /users/me/jobs/<job_id>                             401     200    404    401        404
DELETE  /users/me/jobs/<job_id>                             401     204    404    401        404
GET     /users/me/jobs/<job_id>/problems                    401     200    404    401        404

GET     /feed                                               401     200    200    401        200
GET     /search                                             401     200    200    401        200

GET     /live                                               401     400    400    401        400
GET     /live/events                                        401     503    503    401        503
"""

# The same calls while the owner is suspended; the owner has a token from before the suspension.
# Other users can still block, mute or unfollow the account.
OF_THE_SUSPENDED = """
                                                            nobody  owner  other  suspended  staff
GET     /users/<name>                                       404     401    404    401        404
GET     /users/<name>/tweets                                404     401    404    401        404
GET     /users/<name>/followers                             404     401    404    401        404
GET     /users/<name>/following                             404     401    404    401        404
POST    /users/me/follow-requests/<name>                    401     401    404    401        404
DELETE  /users/me/follow-requests/<name>                    401     401    200    401        200
DELETE  /users/me/followers/<name>                          401     401    200    401        200
POST    /users/<name>/follow                                401     401    404    401        404
DELETE  /users/<name>/follow                                401     401    200    401        200
POST    /users/<name>/block                                 401     401    200    401        200
DELETE  /users/<name>/block                                 401     401    200    401        200
POST    /users/<name>/mute                                  401     401    200    401        200
DELETE  /users/<name>/mute                                  401     401    200    401        200
POST    /users/<name>/note                                  401     401    200    401        200
POST    /follow                                             401     401    404    401        404
GET     /tweet/<tweet_id>                                   404     401    404    401        404
DELETE  /tweet/<tweet_id>                                   401     401    404    401        404
POST    /tweet/<tweet_id>/reply                             401     401    404    401        404
POST    /tweet/<tweet_id>/vote                              401     401    404    401        404
DELETE  /tweet/<tweet_id>/vote                              401     401    404    401        404
GET     /tweet/<tweet_id>/voters                            401     401    404    401        404
POST    /tweet/<tweet_id>/like                              401     401    404    401        404
DELETE  /tweet/<tweet_id>/like                              401     401    200    401        200
POST    /tweet/<tweet_id>/repost                            401     401    404    401        404
DELETE  /tweet/<tweet_id>/repost                            401     401    200    401        200
PATCH   /tweet/<tweet_id>                                   401     401    404    401        404
DELETE  /tweet/<tweet_id>/link-preview                      401     401    404    401        404
POST    /tweet/<tweet_id>/bookmark                          401     401    404    401        404
DELETE  /tweet/<tweet_id>/bookmark                          401     401    200    401        200
POST    /tweet/<tweet_id>/pin                               401     401    404    401        404
DELETE  /tweet/<tweet_id>/quotes/<quote_id>                 401     401    404    401        404
PATCH   /tweet/<tweet_id>/policy                            401     401    404    401        404
DELETE  /tweet/<tweet_id>/pin                               401     401    200    401        200
POST    /tweet/<tweet_id>/mute                              401     401    404    401        404
DELETE  /tweet/<tweet_id>/mute                              401     401    200    401        200
GET     /tweet/<tweet_id>/history                           404     401    404    401        404
GET     /tweet/<tweet_id>/likes                             404     401    404    401        404
GET     /tweet/<tweet_id>/reposts                           404     401    404    401        404
GET     /tweet/<tweet_id>/quotes                            404     401    404    401        404
"""

# Every user has a second factor and a confirmed session. The first four requests lack the code.
WITH_FACTORS = """
                                                            nobody  owner  other  suspended  staff
POST    /users/login                                        401     401    401    401        401
POST    /users/login/suspended                              401     401    401    401        401
POST    /users/reset                                        422     401    401    422        401
POST    /users/me/confirm                                   401     403    403    401        403
POST    /users/refresh                                      401     200    200    401        200
POST    /users/me/factors                                   401     200    200    401        200
DELETE  /users/me/factors                                   401     204    204    401        204
POST    /users/me/factors/authenticator/key                 401     200    200    401        200
POST    /users/me/factors/authenticator                     401     200    200    401        200
DELETE  /users/me/factors/authenticator                     401     204    204    401        204
DELETE  /users/me/factors/passkeys/<passkey_id>             401     204    404    401        404
POST    /users/me/factors/recovery-codes                    401     200    200    401        200
"""

# The same users gave their second factor more than ten minutes ago.
UNCONFIRMED = """
                                                            nobody  owner  other  suspended  staff
GET     /users/me/sessions                                  401     200    200    401        200
DELETE  /users/me/sessions/<session_id>                     401     204    404    401        404
GET     /users/me/factors                                   401     200    200    401        200
POST    /users/me/factors                                   401     403    403    401        403
DELETE  /users/me/factors                                   401     403    403    401        403
POST    /users/me/factors/authenticator/key                 401     403    403    401        403
POST    /users/me/factors/authenticator                     401     403    403    401        403
DELETE  /users/me/factors/authenticator                     401     403    403    401        403
DELETE  /users/me/factors/passkeys/<passkey_id>             401     403    403    401        403
POST    /users/me/factors/recovery-codes                    401     403    403    401        403
"""
