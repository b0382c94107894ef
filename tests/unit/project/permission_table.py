"""The expected answer to each role, for every route and method, RPC, and permission rule.

The objects in the routes are the owner's: a tweet by the owner, a follow of a user that the owner
follows. `nobody` has no token, `other` is a signed-in user without a relation to the objects,
`suspended` has a token from before the suspension, `staff` is a superuser. The tests
fail for a route, method, RPC or rule without a row, and for a row without its subject.
"""

ROLES = ("nobody", "owner", "other", "suspended", "staff")

# With a bearer token, which gives staff no extra rights. This server can't keep connections of live
# updates open, so it answers 503 to those who may connect.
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

GET     /users/me                                           401     200    200    401        200
PATCH   /users/me                                           401     200    200    401        200
DELETE  /users/me                                           401     204    204    401        204
GET     /users/me/email                                     401     200    200    401        200
POST    /users/me/email                                     401     200    200    401        200
DELETE  /users/me/email/pending                             401     200    200    401        200
POST    /users/me/email/resend                              401     204    204    401        204
POST    /users/me/email/confirm                             401     200    403    401        403
POST    /users/email/release                                422     422    422    422        422
GET     /site                                               200     200    200    401        200
POST    /users/me/password                                  401     204    204    401        204
GET     /users/<name>                                       200     200    200    401        200
GET     /users                                              200     200    200    401        200
GET     /tweets                                             200     200    200    401        200
GET     /users/<name>/tweets                                200     200    200    401        200
GET     /users/<name>/tweets/public                         200     200    200    401        200
GET     /users/<name>/followers                             200     200    200    401        200
GET     /users/<name>/following                             200     200    200    401        200
GET     /users/me/blocks                                    401     200    200    401        200
GET     /users/me/mutes                                     401     200    200    401        200
GET     /users/me/suggestions                               401     200    200    401        200
GET     /users/me/tags                                      401     200    200    401        200
POST    /tags/<tag>/follow                                  401     200    200    401        200
DELETE  /tags/<tag>/follow                                  401     200    200    401        200
GET     /users/me/follow-requests                           401     200    200    401        200
POST    /users/me/follow-requests/<name>                    401     400    404    401        404
DELETE  /users/me/follow-requests/<name>                    401     400    200    401        200
DELETE  /users/me/followers/<name>                          401     400    200    401        200
POST    /users/<name>/follow                                401     400    200    401        200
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

GET     /follow                                             401     200    200    401        200
POST    /follow                                             401     400    200    401        200
DELETE  /follow/<following_id>                              401     204    404    401        404
GET     /following                                          401     200    200    401        200

GET     /tweet                                              401     200    200    401        200
POST    /tweet                                              401     200    200    401        200
GET     /tweet/<tweet_id>                                   200     200    200    401        200
PATCH   /tweet/<tweet_id>                                   401     200    403    401        403
DELETE  /tweet/<tweet_id>                                   401     200    403    401        403
POST    /tweet/<tweet_id>/reply                             401     200    200    401        200
POST    /tweet/<tweet_id>/vote                              401     403    200    401        200
POST    /tweet/<tweet_id>/like                              401     200    200    401        200
DELETE  /tweet/<tweet_id>/like                              401     200    200    401        200
POST    /tweet/<tweet_id>/repost                            401     200    200    401        200
DELETE  /tweet/<tweet_id>/repost                            401     200    200    401        200
POST    /tweet/<tweet_id>/bookmark                          401     200    200    401        200
DELETE  /tweet/<tweet_id>/bookmark                          401     200    200    401        200
POST    /tweet/<tweet_id>/pin                               401     200    403    401        403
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
GET     /tags/<tag>/tweets                                  200     200    200    401        200
GET     /search/users                                       401     200    200    401        200
GET     /search/tags                                        401     200    200    401        200
GET     /search/tags/names                                  401     200    200    401        200
GET     /trends                                             200     200    200    401        200
GET     /public                                             200     200    200    401        200

GET     /users/me/notifications                             401     200    200    401        200
GET     /users/me/notifications/unread                      401     200    200    401        200
POST    /users/me/notifications/read                        401     200    200    401        200
POST    /users/me/notifications/read-each                   401     200    200    401        200
DELETE  /users/me/notifications/<notification_id>           401     204    404    401        404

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

# The same calls while the owner is suspended; the owner has a token from before. Others can still
# defend themselves against the account.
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
POST    /tweet/<tweet_id>/like                              401     401    404    401        404
DELETE  /tweet/<tweet_id>/like                              401     401    200    401        200
POST    /tweet/<tweet_id>/repost                            401     401    404    401        404
DELETE  /tweet/<tweet_id>/repost                            401     401    200    401        200
PATCH   /tweet/<tweet_id>                                   401     401    404    401        404
POST    /tweet/<tweet_id>/bookmark                          401     401    404    401        404
DELETE  /tweet/<tweet_id>/bookmark                          401     401    200    401        200
POST    /tweet/<tweet_id>/pin                               401     401    404    401        404
DELETE  /tweet/<tweet_id>/pin                               401     401    200    401        200
POST    /tweet/<tweet_id>/mute                              401     401    404    401        404
DELETE  /tweet/<tweet_id>/mute                              401     401    200    401        200
GET     /tweet/<tweet_id>/history                           404     401    404    401        404
GET     /tweet/<tweet_id>/likes                             404     401    404    401        404
GET     /tweet/<tweet_id>/reposts                           404     401    404    401        404
GET     /tweet/<tweet_id>/quotes                            404     401    404    401        404
"""

# The callers are services. `nobody` is a caller without a token; the other roles are the users in
# the request (as user, viewer or author). Services hide nothing from each other, but lists of users
# exclude the suspended. `found` and `none` say whether the response has content.
RPC = """
                                       nobody           owner  other  suspended  staff
user_service.User/GetUser              UNAUTHENTICATED  found  found  none       found
user_service.User/GetUsers             UNAUTHENTICATED  found  found  none       found
user_service.User/IncrementTweets      UNAUTHENTICATED  found  found  found      found
user_service.User/IncrementTweetsBatch UNAUTHENTICATED  none   none   none       none
user_service.User/ListTweetCounts      UNAUTHENTICATED  found  found  found      found
user_service.User/CorrectTweetCounts   UNAUTHENTICATED  none   none   none       none
user_service.User/GetRelations         UNAUTHENTICATED  found  found  found      found
user_service.User/GetContacts          UNAUTHENTICATED  found  found  found      found
user_service.User/FindRelations        UNAUTHENTICATED  found  none   found      none
user_service.User/GetFilters           UNAUTHENTICATED  found  none   none       none
user_service.User/GetListMemberIds     UNAUTHENTICATED  none   NOT_FOUND NOT_FOUND NOT_FOUND
user_service.User/ImportRelations      UNAUTHENTICATED  none   none   none       none
user_service.User/ImportPreferences    UNAUTHENTICATED  none   none   none       none
user_service.User/FindDeleted          UNAUTHENTICATED  none   none   none       none
user_service.User/GetStandings         UNAUTHENTICATED  found  found  found      found
user_service.User/AlertModerators      UNAUTHENTICATED  none   none   none       none
user_service.User/Restrict             UNAUTHENTICATED  none   none   none       none
user_service.User/FindHidden           UNAUTHENTICATED  found  found  found      found
user_service.User/RefreshPictures      UNAUTHENTICATED  none   none   none       none
user_service.User/RemoveFollows        UNAUTHENTICATED  none   none   none       none
user_service.User/GetFollowers         UNAUTHENTICATED  none   none   none       none
user_service.User/GetFollowing         UNAUTHENTICATED  found  none   none       none
user_service.User/GetFollowerIds       UNAUTHENTICATED  none   none   none       none
user_service.User/GetTagFollowerIds    UNAUTHENTICATED  none   none   none       none
user_service.User/FindFollowedTags     UNAUTHENTICATED  none   none   none       none
user_service.User/GetFollowedTags      UNAUTHENTICATED  none   none   none       none
tweet_service.Tweet/GetTweets          UNAUTHENTICATED  found  found  found      found
tweet_service.Tweet/GetReadableTweets  UNAUTHENTICATED  found  found  found      found
tweet_service.Tweet/GetAuthorTweets    UNAUTHENTICATED  found  none   none       none
tweet_service.Tweet/ListTweets         UNAUTHENTICATED  found  found  found      found
tweet_service.Tweet/FindThreadMutes    UNAUTHENTICATED  none   none   none       none
tweet_service.Tweet/GetBookmarkedIds   UNAUTHENTICATED  none   none   none       none
tweet_service.Tweet/FindMarks          UNAUTHENTICATED  none   none   none       none
tweet_service.Tweet/ImportTweets       UNAUTHENTICATED  none   none   none       none
tweet_service.Tweet/FindImported       UNAUTHENTICATED  none   none   none       none
tweet_service.Tweet/ImportBookmarks    UNAUTHENTICATED  found  found  found      found
tweet_service.Tweet/MarkSensitive      UNAUTHENTICATED  none   none   none       none
tweet_service.Tweet/GetEarlierVersions UNAUTHENTICATED  none   none   none       none
tweet_service.Tweet/RemoveTweets       UNAUTHENTICATED  none   none   none       none
tweet_service.Tweet/FindUndone         UNAUTHENTICATED  none   found  found      found
tweet_service.Tweet/FindFailedDrafts   UNAUTHENTICATED  none   none   none       none
tweet_service.Tweet/FindDraftedMedia   UNAUTHENTICATED  none   none   none       none
tweet_service.Tweet/GetTweetsByMedia   UNAUTHENTICATED  none   none   none       none
tweet_service.Tweet/GetVoterIds        UNAUTHENTICATED  none   none   none       none
tweet_service.Tweet/GetInvolvedIds     UNAUTHENTICATED  none   none   none       none
tweet_service.Tweet/GetSiteId          UNAUTHENTICATED  found  found  found      found
user_service.User/CheckPassword        UNAUTHENTICATED  none   none   UNAUTHENTICATED none
user_service.User/GetOwnData           UNAUTHENTICATED  found  none   none       none
tweet_service.Tweet/GetOwnData         UNAUTHENTICATED  found  none   none       none
media_service.Media/GetOwnData         UNAUTHENTICATED  found  none   none       none
moderation_service.Moderation/GetOwnData UNAUTHENTICATED  found  none   none       none
moderation_service.Moderation/FindReportedMedia UNAUTHENTICATED  none   none   none       none
media_service.Media/Claim              UNAUTHENTICATED  found  invalid invalid   invalid
media_service.Media/ImportUpload       UNAUTHENTICATED  invalid invalid invalid  invalid
moderation_service.Moderation/CountWaiting UNAUTHENTICATED  none   none   none       none
media_service.Media/RemoveMedia        UNAUTHENTICATED  none   none   none       none
media_service.Media/GetFileKeys        UNAUTHENTICATED  found  found  found      found
media_service.Media/GetAttachments                 UNAUTHENTICATED found found found found
notification_service.Notification/FindAddressed    UNAUTHENTICATED none none none none
notification_service.Notification/GetUnread        UNAUTHENTICATED found none none none
notification_service.Notification/ShowNotifications UNAUTHENTICATED none none none none
"""


# Each rule's answer to facts: `allowed`, or the code of its error.
RULES = """
accounts.register            registration=open                        allowed
accounts.register            registration=approval                    allowed
accounts.register            registration=closed                      forbidden
accounts.register            registration=closed is_invited=yes       allowed
accounts.reset_password      has_trusted_email=yes is_unused=no       allowed
accounts.reset_password      has_trusted_email=no is_unused=yes       allowed
accounts.reset_password      has_trusted_email=no is_unused=no        forbidden
accounts.count_waiting       is_staff=yes                             allowed
accounts.count_waiting       is_staff=no                              forbidden
accounts.confirm_email       user_id=1 owner_id=1                     allowed
accounts.confirm_email       user_id=2 owner_id=1                     forbidden
accounts.log_in              account=active                           allowed
accounts.log_in              account=suspended                        not_authenticated
accounts.log_in_suspended    account=suspended                        allowed
accounts.log_in_suspended    account=active                           not_authenticated
accounts.use_account         account=active                           allowed
accounts.use_account         account=suspended                        not_authenticated
accounts.use_account         account=none                             not_authenticated
accounts.edit_profile        account=active by_staff=no               allowed
accounts.edit_profile        account=active by_staff=yes              allowed
accounts.edit_profile        account=suspended by_staff=no            not_authenticated
accounts.edit_profile        account=suspended by_staff=yes           allowed
accounts.edit_profile        account=none by_staff=yes                not_authenticated
accounts.confirm             password_is_right=yes                    allowed
accounts.confirm             password_is_right=no                     forbidden

accounts.meet                blocked_by=no                            allowed
accounts.meet                blocked_by=yes                           not_found
accounts.act_on_another      user_id=1 target_id=2                    allowed
accounts.act_on_another      user_id=1 target_id=1                    bad_request
accounts.act_on              user=active target=active                allowed
accounts.act_on              user=active target=suspended             not_found
accounts.act_on              user=active target=suspended is_defence=yes allowed
accounts.act_on              user=active target=none                  not_found
accounts.act_on              user=suspended target=active             not_authenticated
accounts.act_on              user=none target=active                  not_authenticated

accounts.follow_another      follower_id=1 following_id=2             allowed
accounts.follow_another      follower_id=1 following_id=1             bad_request
accounts.follow              blocking=no                              allowed
accounts.follow              blocking=yes                             forbidden
accounts.follow_one_more     num_following=2 limit=3                  allowed
accounts.follow_one_more     num_following=3 limit=3                  invalid
accounts.follow_one_more_tag num_followed=99 limit=100                allowed
accounts.follow_one_more_tag num_followed=100 limit=100               invalid
accounts.feature_one_more_tag num_featured=9 limit=10                 allowed
accounts.feature_one_more_tag num_featured=10 limit=10                invalid

accounts.allow_app           token_epoch=2 epoch=2                    allowed
accounts.allow_app           token_epoch=1 epoch=2                    not_authenticated
accounts.register_by_app     registration=open is_apps_own_token=yes  allowed
accounts.register_by_app     registration=open is_apps_own_token=no   forbidden
accounts.register_by_app     registration=approval is_apps_own_token=yes forbidden

accounts.use_filter          user_id=1 owner_id=1                     allowed
accounts.use_filter          user_id=2 owner_id=1                     not_found
accounts.use_list            user_id=1 owner_id=1                     allowed
accounts.use_list            user_id=2 owner_id=1                     not_found
accounts.mute_one_more_word  num_filters=2 limit=3                    allowed
accounts.mute_one_more_word  num_filters=3 limit=3                    invalid
accounts.make_one_more_list  num_lists=2 limit=3                      allowed
accounts.make_one_more_list  num_lists=3 limit=3                      invalid
accounts.add_one_more_member num_members=2 limit=3                    allowed
accounts.add_one_more_member num_members=3 limit=3                    invalid

accounts.grant_privileges    by_superuser=yes                         allowed
accounts.grant_privileges    by_superuser=no                          forbidden
accounts.manage              by_superuser=yes of_staff=yes            allowed
accounts.manage              by_superuser=no of_staff=no              allowed
accounts.manage              by_superuser=no of_staff=yes             forbidden

tweets.delete_tweet          user_id=1 author_id=1                    allowed
tweets.delete_tweet          user_id=2 author_id=1                    forbidden
tweets.unmark_sensitive      by_moderator=no                          allowed
tweets.unmark_sensitive      by_moderator=yes                         forbidden
tweets.edit_tweet            user_id=1 author_id=1                    allowed
tweets.edit_tweet            user_id=2 author_id=1                    forbidden
tweets.edit_message          is_under_block=no                        allowed
tweets.edit_message          is_under_block=yes                       forbidden
tweets.send_message          recipient=anyone has_written=no          allowed
tweets.send_message          recipient=selective has_written=no       forbidden
tweets.send_message          recipient=selective has_written=yes      allowed
tweets.send_message          recipient=blocked has_written=yes        forbidden
tweets.send_message          recipient=gone has_written=yes           forbidden
tweets.use_draft             user_id=1 author_id=1                    allowed
tweets.use_draft             user_id=2 author_id=1                    not_found
tweets.pin_tweet             user_id=1 author_id=1                    allowed
tweets.pin_tweet             user_id=2 author_id=1                    forbidden
tweets.vote                  user_id=2 author_id=1                    allowed
tweets.vote                  user_id=1 author_id=1                    forbidden
tweets.pin_one_more          num_pinned=4 limit=5                     allowed
tweets.pin_one_more          num_pinned=5 limit=5                     invalid
tweets.share_tweet           user_id=2 author_id=1 visibility=public allowed
tweets.share_tweet           user_id=2 author_id=1 visibility=unlisted allowed
tweets.share_tweet           user_id=2 author_id=1 visibility=followers forbidden
tweets.share_tweet           user_id=2 author_id=1 visibility=mentioned forbidden
tweets.share_tweet           user_id=1 author_id=1 visibility=followers allowed
tweets.share_tweet           user_id=1 author_id=1 visibility=mentioned forbidden
archives.use_job             user_id=1 owner_id=1                     allowed
archives.use_job             user_id=2 owner_id=1                     not_found
moderation.report            reporter_id=1 user_id=2                  allowed
moderation.report            reporter_id=1 user_id=1                  invalid
moderation.read_case         moderator=junior user_id=2               allowed
moderation.read_case         moderator=junior user_id=1               forbidden
moderation.know_reporters    moderator=junior user_id=2               allowed
moderation.know_reporters    moderator=root user_id=1                 forbidden
moderation.open_messages     moderator=root                           allowed
moderation.open_messages     moderator=junior                         forbidden
moderation.decide            moderator=junior kind=warn user_id=2 of_staff=no allowed
moderation.decide            moderator=junior kind=warn user_id=2 of_staff=yes forbidden
moderation.decide            moderator=junior kind=suspend user_id=2 of_staff=no forbidden
moderation.decide            moderator=junior kind=remove user_id=2 of_staff=no forbidden
moderation.decide            moderator=root kind=suspend user_id=2 of_staff=yes allowed
moderation.decide            moderator=root kind=suspend user_id=1 of_staff=yes forbidden
media.use_upload             user_id=1 owner_id=1 state=ready         allowed
media.use_upload             user_id=2 owner_id=1 state=ready         not_found
media.use_upload             user_id=1 owner_id=1 state=removed       not_found
grpc_services.post           is_confirmed=yes                         allowed
grpc_services.post           is_confirmed=no                          forbidden
media.upload_file            is_banned=no                             allowed
media.upload_file            is_banned=yes                            invalid
media.describe_in_message    is_under_block=no                        allowed
media.describe_in_message    is_under_block=yes                       forbidden
media.load_file              knows_name=yes state=ready is_hidden=no  allowed
media.load_file              knows_name=no state=ready is_hidden=no   not_found
media.load_file              knows_name=yes state=ready is_hidden=yes not_found
media.load_file              knows_name=yes state=removed is_hidden=no not_found
media.load_file              knows_name=yes state=processing is_hidden=no not_found
"""
