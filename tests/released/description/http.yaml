# Written by `python -m tests.released.make aeb40b4d`. Do not edit.
authentication:
  token: {bearerFormat: JWT, scheme: bearer, type: http}
operations:
  DELETE /follow/{following_id}:
    authentication: [token]
    id: unfollow
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  DELETE /lists/{list_id}:
    authentication: [token]
    id: delete_list
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  DELETE /lists/{list_id}/members/{name}:
    authentication: [token]
    id: remove_member
    parameters:
      properties:
        path 1: {type: string}
        path 2: {type: string}
    responses:
      '200':
        application/json: {$ref: UserAnswer}
      errors:
        application/json: {$ref: Error}
  DELETE /tags/{tag}/follow:
    authentication: [token]
    id: unfollow_hashtag
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: Tag}
      errors:
        application/json: {$ref: Error}
  DELETE /tweet/{tweet_id}:
    authentication: [token]
    id: delete_tweet
    parameters:
      properties:
        path 1: {type: string}
        query delete_media:
          enum: ['true', 'false']
          minLength: 1
          type: string
    responses:
      '200':
        application/json: {$ref: MessageAnswer}
      errors:
        application/json: {$ref: Error}
  DELETE /tweet/{tweet_id}/bookmark:
    authentication: [token]
    id: remove_bookmark
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: TakenBackAnswer}
      errors:
        application/json: {$ref: Error}
  DELETE /tweet/{tweet_id}/like:
    authentication: [token]
    id: unlike
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: TakenBackAnswer}
      errors:
        application/json: {$ref: Error}
  DELETE /tweet/{tweet_id}/link-preview:
    authentication: [token]
    id: remove_link_preview
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: TweetAnswer}
      errors:
        application/json: {$ref: Error}
  DELETE /tweet/{tweet_id}/mute:
    authentication: [token]
    id: unmute_thread
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: TakenBackAnswer}
      errors:
        application/json: {$ref: Error}
  DELETE /tweet/{tweet_id}/pin:
    authentication: [token]
    id: unpin
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: TakenBackAnswer}
      errors:
        application/json: {$ref: Error}
  DELETE /tweet/{tweet_id}/quotes/{quote_id}:
    authentication: [token]
    id: detach_quote
    parameters:
      properties:
        path 1: {type: string}
        path 2: {type: string}
    responses:
      '200':
        application/json: {$ref: MessageAnswer}
      errors:
        application/json: {$ref: Error}
  DELETE /tweet/{tweet_id}/repost:
    authentication: [token]
    id: undo_repost
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: TakenBackAnswer}
      errors:
        application/json: {$ref: Error}
  DELETE /tweet/{tweet_id}/vote:
    authentication: [token]
    id: withdraw_vote
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: TweetAnswer}
      errors:
        application/json: {$ref: Error}
  DELETE /users/me:
    authentication: [token]
    body:
      content:
        application/json: {$ref: DeleteAccountBody}
      required: true
    id: delete_account
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  DELETE /users/me/apps/{app_id}:
    authentication: [token]
    id: remove_app
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  DELETE /users/me/auto-deletion:
    authentication: [token]
    id: end_auto_deletion
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  DELETE /users/me/drafts/{draft_id}:
    authentication: [token]
    id: delete_draft
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: MessageAnswer}
      errors:
        application/json: {$ref: Error}
  DELETE /users/me/email/pending:
    authentication: [token]
    id: cancel_email_change
    responses:
      '200':
        application/json: {$ref: EmailAnswer}
      errors:
        application/json: {$ref: Error}
  DELETE /users/me/factors:
    authentication: [token]
    id: turn_off_two_factor
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  DELETE /users/me/factors/authenticator:
    authentication: [token]
    id: remove_authenticator
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  DELETE /users/me/factors/passkeys/{passkey_id}:
    authentication: [token]
    id: remove_passkey
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  DELETE /users/me/filters/{filter_id}:
    authentication: [token]
    id: delete_filter
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  DELETE /users/me/follow-requests/{name}:
    authentication: [token]
    id: refuse_follow_request
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: UserAnswer}
      errors:
        application/json: {$ref: Error}
  DELETE /users/me/followers/{name}:
    authentication: [token]
    id: remove_follower
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: UserAnswer}
      errors:
        application/json: {$ref: Error}
  DELETE /users/me/jobs/{job_id}:
    authentication: [token]
    id: remove_job
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  DELETE /users/me/notifications/{notification_id}:
    authentication: [token]
    id: delete_notification
    parameters:
      properties:
        path 1: {type: string}
        query grouped:
          default: 'false'
          enum: ['true', 'false']
          minLength: 1
          type: string
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  DELETE /users/me/sessions:
    authentication: [token]
    id: end_sessions
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  DELETE /users/me/sessions/{session_id}:
    authentication: [token]
    id: end_session
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  DELETE /users/{name}/block:
    authentication: [token]
    id: unblock
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: UserAnswer}
      errors:
        application/json: {$ref: Error}
  DELETE /users/{name}/follow:
    authentication: [token]
    id: unfollow_user
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: UserAnswer}
      errors:
        application/json: {$ref: Error}
  DELETE /users/{name}/mute:
    authentication: [token]
    id: unmute
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: UserAnswer}
      errors:
        application/json: {$ref: Error}
  GET /directory:
    authentication: [token]
    id: list_directory
    parameters:
      properties:
        query cursor:
          oneOf:
          - {pattern: '^([A-Za-z0-9_.-]{1,30})?$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: UsersAnswer}
      errors:
        application/json: {$ref: Error}
  GET /feed:
    authentication: [token]
    id: read_feed
    parameters:
      properties:
        query after: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}(\.[1-9][0-9]{0,18}){0,100}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 50, maximum: 100, minimum: 1, type: integer}
        query offset: {format: int64, maximum: 2147483648, minimum: 0, type: integer}
        query since: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
        query view:
          enum: [conversations]
          minLength: 1
          type: string
    responses:
      '200':
        application/json: {$ref: Feed}
      errors:
        application/json: {$ref: Error}
  GET /follow:
    authentication: [token]
    id: list_followers
    parameters:
      properties:
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query with_suspended:
          default: 'false'
          enum: ['true', 'false']
          minLength: 1
          type: string
    responses:
      '200':
        application/json: {$ref: FollowsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /following:
    authentication: [token]
    id: list_following
    parameters:
      properties:
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query with_suspended:
          default: 'false'
          enum: ['true', 'false']
          minLength: 1
          type: string
    responses:
      '200':
        application/json: {$ref: FollowsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /health:
    authentication: [none]
    id: health
    responses:
      '200':
        application/json: {$ref: Health}
  GET /hello:
    authentication: [token]
    id: hello
    responses:
      '200':
        application/json: {$ref: HelloAnswer}
      errors:
        application/json: {$ref: Error}
  GET /lists/{list_id}:
    authentication: [token]
    id: get_list
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: ListAnswer}
      errors:
        application/json: {$ref: Error}
  GET /lists/{list_id}/feed:
    authentication: [token]
    id: read_list_feed
    parameters:
      properties:
        path 1: {type: string}
        query after: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}(\.[1-9][0-9]{0,18}){0,100}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query since: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
        query view:
          enum: [conversations]
          minLength: 1
          type: string
    responses:
      '200':
        application/json: {$ref: ListFeed}
      errors:
        application/json: {$ref: Error}
  GET /lists/{list_id}/members:
    authentication: [token]
    id: list_members
    parameters:
      properties:
        path 1: {type: string}
        query among: {minLength: 1, pattern: '^[1-9][0-9]{0,18}(,[1-9][0-9]{0,18}){0,99}$', type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query with_suspended:
          default: 'false'
          enum: ['true', 'false']
          minLength: 1
          type: string
    responses:
      '200':
        application/json: {$ref: UsersAnswer}
      errors:
        application/json: {$ref: Error}
  GET /live/events:
    authentication: [token]
    id: stream_events
    parameters:
      properties:
        header last-event-id: {type: string}
        query subscribe: {default: 'home,notifications', minLength: 1, type: string}
        query watch: {default: '', type: string}
    responses:
      '200': {}
      errors:
        application/json: {$ref: Error}
  GET /media/{media_id}:
    authentication: [token]
    id: get_media
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: MediaAnswer}
      errors:
        application/json: {$ref: Error}
  GET /public:
    authentication: [none, token]
    id: list_public_tweets
    parameters:
      properties:
        query after: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query only:
          enum: [media]
          minLength: 1
          type: string
        query since: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
        query threads:
          enum: ['true', 'false']
          minLength: 1
          type: string
    responses:
      '200':
        application/json: {$ref: TweetsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /ready:
    authentication: [none]
    id: ready
    responses:
      '200':
        application/json: {$ref: Ready}
      errors:
        application/json: {$ref: Ready}
  GET /reports:
    authentication: [token]
    id: list_reports
    parameters:
      properties:
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: ReportsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /search:
    authentication: [token]
    id: search
    parameters:
      properties:
        query cursor: {maxLength: 3900, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query offset: {default: 0, minimum: 0, type: integer}
        query partial:
          default: 'false'
          enum: ['true', 'false']
          minLength: 1
          type: string
        query q: {maxLength: 500, minLength: 1, type: string}
        query sort:
          default: top
          enum: [top, newest]
          minLength: 1
          type: string
        query time_zone: {minLength: 1, type: string}
      required: [query q]
    responses:
      '200':
        application/json: {$ref: Search}
      errors:
        application/json: {$ref: Error}
  GET /search/tags:
    authentication: [token]
    id: search_hashtags
    parameters:
      properties:
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query q: {maxLength: 100, minLength: 1, type: string}
      required: [query q]
    responses:
      '200':
        application/json: {$ref: FoundTagsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /search/tags/names:
    authentication: [token]
    id: name_hashtags
    parameters:
      properties:
        query q: {maxLength: 100000, minLength: 1, type: string}
      required: [query q]
    responses:
      '200':
        application/json: {$ref: TagNamesAnswer}
      errors:
        application/json: {$ref: Error}
  GET /search/users:
    authentication: [token]
    id: search_users
    parameters:
      properties:
        query following:
          default: 'false'
          enum: ['true', 'false']
          minLength: 1
          type: string
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query q: {maxLength: 50, minLength: 1, type: string}
      required: [query q]
    responses:
      '200':
        application/json: {$ref: FoundUsersAnswer}
      errors:
        application/json: {$ref: Error}
  GET /site:
    authentication: [none, token]
    id: get_site
    parameters:
      properties:
        query invitation: {maxLength: 100, type: string}
    responses:
      '200':
        application/json: {$ref: SiteAnswer}
      errors:
        application/json: {$ref: Error}
  GET /tags/{tag}/tweets:
    authentication: [none, token]
    id: list_tweets_of_hashtag
    parameters:
      properties:
        path 1: {type: string}
        query after: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
        query all_of: {minLength: 1, pattern: '^[^,\u0000-\u001f]{1,100}(,[^,\u0000-\u001f]{1,100}){0,9}$', type: string}
        query any_of: {minLength: 1, pattern: '^[^,\u0000-\u001f]{1,100}(,[^,\u0000-\u001f]{1,100}){0,9}$', type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query none_of: {minLength: 1, pattern: '^[^,\u0000-\u001f]{1,100}(,[^,\u0000-\u001f]{1,100}){0,9}$', type: string}
        query only:
          enum: [media]
          minLength: 1
          type: string
        query origin:
          enum: [local, remote]
          minLength: 1
          type: string
        query since: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
    responses:
      '200':
        application/json: {$ref: TweetsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /trends:
    authentication: [none, token]
    id: list_trends
    responses:
      '200':
        application/json: {$ref: TrendsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /trends/tweets:
    authentication: [none, token]
    id: list_trending_tweets
    parameters:
      properties:
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: TweetsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /tweet:
    authentication: [token]
    id: list_own_tweets
    parameters:
      properties:
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: OwnTweetsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /tweet/{tweet_id}:
    authentication: [none, token]
    id: get_tweet
    parameters:
      properties:
        path 1: {type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query depth: {maximum: 3, minimum: 1, type: integer}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query sort:
          default: oldest
          enum: [oldest, newest, top]
          minLength: 1
          type: string
    responses:
      '200':
        application/json: {$ref: ThreadAnswer}
      errors:
        application/json: {$ref: Error}
  GET /tweet/{tweet_id}/history:
    authentication: [none, token]
    id: list_versions
    parameters:
      properties:
        path 1: {type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: VersionsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /tweet/{tweet_id}/likes:
    authentication: [none, token]
    id: list_likes
    parameters:
      properties:
        path 1: {type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: PeopleAnswer}
      errors:
        application/json: {$ref: Error}
  GET /tweet/{tweet_id}/quotes:
    authentication: [none, token]
    id: list_quotes
    parameters:
      properties:
        path 1: {type: string}
        query after: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query since: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
    responses:
      '200':
        application/json: {$ref: QuotesAnswer}
      errors:
        application/json: {$ref: Error}
  GET /tweet/{tweet_id}/reposts:
    authentication: [none, token]
    id: list_reposts
    parameters:
      properties:
        path 1: {type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: PeopleAnswer}
      errors:
        application/json: {$ref: Error}
  GET /tweet/{tweet_id}/voters:
    authentication: [token]
    id: list_voters
    parameters:
      properties:
        path 1: {type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: VotersAnswer}
      errors:
        application/json: {$ref: Error}
  GET /tweets:
    authentication: [none, token]
    id: look_up_tweets
    parameters:
      properties:
        query ids: {minLength: 1, pattern: '^[1-9][0-9]{0,18}(,[1-9][0-9]{0,18}){0,99}$', type: string}
      required: [query ids]
    responses:
      '200':
        application/json: {$ref: TweetLookupAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users:
    authentication: [none, token]
    id: look_up_users
    parameters:
      properties:
        query handles: {minLength: 1, pattern: '^[A-Za-z0-9_.-]{1,64}@[A-Za-z0-9.-]{1,253}(?::[0-9]{1,5})?(,[A-Za-z0-9_.-]{1,64}@[A-Za-z0-9.-]{1,253}(?::[0-9]{1,5})?){0,99}$', type: string}
        query ids: {minLength: 1, pattern: '^[1-9][0-9]{0,18}(,[1-9][0-9]{0,18}){0,99}$', type: string}
        query usernames: {minLength: 1, pattern: '^[A-Za-z0-9_.-]{1,30}(,[A-Za-z0-9_.-]{1,30}){0,99}$', type: string}
    responses:
      '200':
        application/json: {$ref: UserLookupAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me:
    authentication: [token]
    id: get_account
    responses:
      '200':
        application/json: {$ref: UserAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/announcements:
    authentication: [token]
    id: list_announcements
    responses:
      '200':
        application/json: {$ref: AnnouncementsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/apps:
    authentication: [token]
    id: list_apps
    responses:
      '200':
        application/json: {$ref: AllowedAppsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/auto-deletion:
    authentication: [token]
    id: get_auto_deletion
    responses:
      '200':
        application/json: {$ref: AutoDeletionAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/auto-deletion/preview:
    authentication: [token]
    id: preview_auto_deletion
    parameters:
      properties:
        query after_days: {maximum: 3650, minimum: 7, type: integer}
        query keep_bookmarked:
          enum: ['true', 'false']
          minLength: 1
          type: string
        query keep_from_likes: {maximum: 1000000000, minimum: 1, type: integer}
        query keep_imported:
          enum: ['true', 'false']
          minLength: 1
          type: string
        query keep_media:
          enum: ['true', 'false']
          minLength: 1
          type: string
        query keep_messages:
          enum: ['true', 'false']
          minLength: 1
          type: string
        query keep_pinned:
          enum: ['true', 'false']
          minLength: 1
          type: string
        query keep_polls:
          enum: ['true', 'false']
          minLength: 1
          type: string
        query keep_reposts:
          enum: ['true', 'false']
          minLength: 1
          type: string
      required: [query after_days]
    responses:
      '200':
        application/json: {$ref: DeletionPreviewAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/blocks:
    authentication: [token]
    id: list_blocks
    parameters:
      properties:
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query with_suspended:
          default: 'false'
          enum: ['true', 'false']
          minLength: 1
          type: string
    responses:
      '200':
        application/json: {$ref: UsersAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/bookmarks:
    authentication: [token]
    id: list_bookmarks
    parameters:
      properties:
        query after: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query folder: {maxLength: 50, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query since: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
    responses:
      '200':
        application/json: {$ref: BookmarksAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/conversations:
    authentication: [token]
    id: list_conversations
    parameters:
      properties:
        query after: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query since: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
    responses:
      '200':
        application/json: {$ref: ChatsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/conversations/lookup:
    authentication: [token]
    id: find_conversation
    parameters:
      properties:
        query ids: {minLength: 1, pattern: '^[1-9][0-9]{0,18}(,[1-9][0-9]{0,18}){0,99}$', type: string}
      required: [query ids]
    responses:
      '200':
        application/json: {$ref: OneChatAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/conversations/unread:
    authentication: [token]
    id: count_unread_conversations
    responses:
      '200':
        application/json: {$ref: UnreadChatsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/conversations/{conversation_id}:
    authentication: [token]
    id: get_conversation
    parameters:
      properties:
        path 1: {type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: ChatAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/drafts:
    authentication: [token]
    id: list_drafts
    parameters:
      properties:
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: DraftsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/drafts/{draft_id}:
    authentication: [token]
    id: get_draft
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: DraftAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/email:
    authentication: [token]
    id: get_email
    responses:
      '200':
        application/json: {$ref: EmailAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/export:
    authentication: [token]
    id: download_export
    responses:
      '200':
        application/zip: {format: binary, type: string}
      '206':
        application/zip: {format: binary, type: string}
      errors:
        application/json: {$ref: Error}
  GET /users/me/factors:
    authentication: [token]
    id: get_factors
    responses:
      '200':
        application/json: {$ref: FactorsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/filters:
    authentication: [token]
    id: list_filters
    parameters:
      properties:
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: FiltersAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/filters/{filter_id}:
    authentication: [token]
    id: get_filter
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: FilterAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/follow-requests:
    authentication: [token]
    id: list_follow_requests
    parameters:
      properties:
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query with_suspended:
          default: 'false'
          enum: ['true', 'false']
          minLength: 1
          type: string
    responses:
      '200':
        application/json: {$ref: UsersAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/jobs:
    authentication: [token]
    id: list_jobs
    parameters:
      properties:
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query kind:
          enum: [export, import, '']
          type: string
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: JobsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/jobs/{job_id}:
    authentication: [token]
    id: get_job
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: JobAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/jobs/{job_id}/problems:
    authentication: [token]
    id: list_problems
    parameters:
      properties:
        path 1: {type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: ProblemsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/likes:
    authentication: [token]
    id: list_liked_tweets
    parameters:
      properties:
        query after: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query since: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
    responses:
      '200':
        application/json: {$ref: OwnTweetsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/lists:
    authentication: [token]
    id: list_lists
    parameters:
      properties:
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query member_id: {minLength: 1, pattern: '^[1-9][0-9]{0,18}$', type: string}
    responses:
      '200':
        application/json: {$ref: ListsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/moderation:
    authentication: [token]
    id: list_actions
    parameters:
      properties:
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: ActionsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/mutes:
    authentication: [token]
    id: list_mutes
    parameters:
      properties:
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query with_suspended:
          default: 'false'
          enum: ['true', 'false']
          minLength: 1
          type: string
    responses:
      '200':
        application/json: {$ref: UsersAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/notifications:
    authentication: [token]
    id: list_notifications
    parameters:
      properties:
        query actor_id: {minLength: 1, pattern: '^[1-9][0-9]{0,18}$', type: string}
        query after: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query grouped:
          default: 'false'
          enum: ['true', 'false']
          minLength: 1
          type: string
        query held:
          default: 'false'
          enum: ['true', 'false']
          minLength: 1
          type: string
        query kinds:
          oneOf:
          - {default: '', pattern: '^(mention|reply|quote|like|repost|follow|follow_request|follow_accepted|edited|moderation|poll|draft_failed|post)(,(mention|reply|quote|like|repost|follow|follow_request|follow_accepted|edited|moderation|poll|draft_failed|post))*$',
            type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query messages:
          default: 'true'
          enum: ['true', 'false']
          minLength: 1
          type: string
        query since: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
    responses:
      '200':
        application/json: {$ref: NotificationsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/notifications/mail:
    authentication: [token]
    id: get_mail_setting
    responses:
      '200':
        application/json: {$ref: MailAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/notifications/policy:
    authentication: [token]
    id: get_notification_policy
    responses:
      '200':
        application/json: {$ref: NotificationPolicyAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/notifications/requests:
    authentication: [token]
    id: list_notification_requests
    parameters:
      properties:
        query after: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query since: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
    responses:
      '200':
        application/json: {$ref: NotificationRequestsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/notifications/requests/{request_id}:
    authentication: [token]
    id: get_notification_request
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: NotificationRequestAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/notifications/unread:
    authentication: [token]
    id: count_unread_notifications
    parameters:
      properties:
        query messages:
          default: 'true'
          enum: ['true', 'false']
          minLength: 1
          type: string
    responses:
      '200':
        application/json: {$ref: UnreadAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/queue:
    authentication: [token]
    id: count_waiting
    responses:
      '200':
        application/json: {$ref: WaitingAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/scheduled:
    authentication: [token]
    id: list_scheduled
    parameters:
      properties:
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query simple:
          default: 'false'
          enum: ['true', 'false']
          minLength: 1
          type: string
    responses:
      '200':
        application/json: {$ref: ScheduledAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/sessions:
    authentication: [token]
    id: list_sessions
    parameters:
      properties:
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: SessionsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/suggestions:
    authentication: [token]
    id: list_suggestions
    parameters:
      properties:
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: SuggestionsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/me/tags:
    authentication: [token]
    id: list_followed_hashtags
    responses:
      '200':
        application/json: {$ref: TagsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/{name}:
    authentication: [none, token]
    id: get_user
    parameters:
      properties:
        path 1: {type: string}
        query with_suspended:
          default: 'false'
          enum: ['true', 'false']
          minLength: 1
          type: string
    responses:
      '200':
        application/json: {$ref: UserAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/{name}/followers:
    authentication: [none, token]
    id: list_followers_of_user
    parameters:
      properties:
        path 1: {type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: UsersAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/{name}/following:
    authentication: [none, token]
    id: list_following_of_user
    parameters:
      properties:
        path 1: {type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: UsersAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/{name}/tweets:
    authentication: [none, token]
    id: list_tweets_of_user
    parameters:
      properties:
        path 1: {type: string}
        query after: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
        query all_of: {minLength: 1, pattern: '^[^,\u0000-\u001f]{1,100}(,[^,\u0000-\u001f]{1,100}){0,9}$', type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
        query only:
          enum: [tweets, replies, media]
          minLength: 1
          type: string
        query since: {minLength: 1, pattern: '^(0|[1-9][0-9]{0,18})$', type: string}
        query without: {minLength: 1, pattern: '^(replies|reposts|messages)(,(replies|reposts|messages)){0,2}$', type: string}
    responses:
      '200':
        application/json: {$ref: ProfileTweetsAnswer}
      errors:
        application/json: {$ref: Error}
  GET /users/{name}/tweets/public:
    authentication: [none, token]
    id: list_public_tweets_of_user
    parameters:
      properties:
        path 1: {type: string}
        query cursor:
          oneOf:
          - {pattern: '^[1-9][0-9]{0,18}$', type: string}
          - {maxLength: 0, type: string}
        query limit: {default: 20, maximum: 100, minimum: 1, type: integer}
    responses:
      '200':
        application/json: {$ref: TweetsAnswer}
      errors:
        application/json: {$ref: Error}
  PATCH /lists/{list_id}:
    authentication: [token]
    body:
      content:
        application/json: {$ref: PatchedListChangesBody}
      required: false
    id: rename_list
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: ListAnswer}
      errors:
        application/json: {$ref: Error}
  PATCH /media/{media_id}:
    authentication: [token]
    body:
      content:
        application/json: {$ref: PatchedMediaBody}
      required: false
    id: update_media
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: MediaAnswer}
      errors:
        application/json: {$ref: Error}
  PATCH /tweet/{tweet_id}:
    authentication: [token]
    body:
      content:
        application/json: {$ref: PatchedEditBody}
      required: false
    id: edit_tweet
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: TweetAnswer}
      errors:
        application/json: {$ref: Error}
  PATCH /tweet/{tweet_id}/policy:
    authentication: [token]
    body:
      content:
        application/json: {$ref: PatchedPolicyBody}
      required: true
    id: change_tweet_policy
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: TweetAnswer}
      errors:
        application/json: {$ref: Error}
  PATCH /users/me:
    authentication: [token]
    body:
      content:
        application/json: {$ref: PatchedProfileBody}
      required: false
    id: update_profile
    responses:
      '200':
        application/json: {$ref: UserAnswer}
      errors:
        application/json: {$ref: Error}
  PATCH /users/me/conversations/{conversation_id}:
    authentication: [token]
    body:
      content:
        application/json: {$ref: PatchedChatChangesBody}
      required: false
    id: change_conversation
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: OneChatAnswer}
      errors:
        application/json: {$ref: Error}
  PATCH /users/me/drafts/{draft_id}:
    authentication: [token]
    body:
      content:
        application/json: {$ref: PatchedDraftChangesBody}
      required: false
    id: change_draft
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: DraftAnswer}
      errors:
        application/json: {$ref: Error}
  PATCH /users/me/filters/{filter_id}:
    authentication: [token]
    body:
      content:
        application/json: {$ref: PatchedFilterChangesBody}
      required: false
    id: update_filter
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: FilterAnswer}
      errors:
        application/json: {$ref: Error}
  PATCH /users/me/notifications/policy:
    authentication: [token]
    body:
      content:
        application/json: {$ref: PatchedNotificationPolicyBody}
      required: false
    id: change_notification_policy
    responses:
      '200':
        application/json: {$ref: NotificationPolicyAnswer}
      errors:
        application/json: {$ref: Error}
  PATCH /users/{name}/follow:
    authentication: [token]
    body:
      content:
        application/json: {$ref: PatchedFollowChoicesBody}
      required: true
    id: change_follow
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: UserAnswer}
      errors:
        application/json: {$ref: Error}
  POST /follow:
    authentication: [token]
    body:
      content:
        application/json: {$ref: FollowBody}
      required: true
    id: follow
    responses:
      '200':
        application/json: {$ref: FollowAnswer}
      errors:
        application/json: {$ref: Error}
  POST /lists/{list_id}/members/{name}:
    authentication: [token]
    id: add_member
    parameters:
      properties:
        path 1: {type: string}
        path 2: {type: string}
    responses:
      '200':
        application/json: {$ref: UserAnswer}
      errors:
        application/json: {$ref: Error}
  POST /media:
    authentication: [token]
    body:
      content:
        multipart/form-data: {$ref: UploadBody}
      required: true
    id: upload_media
    parameters:
      properties:
        header idempotency-key: {maxLength: 255, minLength: 1, pattern: '^[!-~]([ -~]*[!-~])?$', type: string}
    responses:
      '200':
        application/json: {$ref: MediaAnswer}
      '202':
        application/json: {$ref: MediaAnswer}
      errors:
        application/json: {$ref: Error}
  POST /media/link-previews:
    authentication: [token]
    body:
      content:
        application/json: {$ref: LinkPreviewBody}
      required: true
    id: preview_link
    responses:
      '200':
        application/json: {$ref: LinkPreviewAnswer}
      '202':
        application/json: {$ref: LinkPreviewAnswer}
      errors:
        application/json: {$ref: Error}
  POST /reports:
    authentication: [token]
    body:
      content:
        application/json: {$ref: ReportBody}
      required: true
    id: send_report
    parameters:
      properties:
        header idempotency-key: {maxLength: 255, minLength: 1, pattern: '^[!-~]([ -~]*[!-~])?$', type: string}
    responses:
      '200':
        application/json: {$ref: ReportAnswer}
      errors:
        application/json: {$ref: Error}
  POST /suspension/actions:
    authentication: [none]
    body:
      content:
        application/json: {$ref: SuspendedPageBody}
      required: true
    id: list_actions_suspended
    responses:
      '200':
        application/json: {$ref: ActionsAnswer}
      errors:
        application/json: {$ref: Error}
  POST /suspension/actions/{action_id}/answer:
    authentication: [none]
    body:
      content:
        application/json: {$ref: SuspendedAnswerBody}
      required: true
    id: answer_action_suspended
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: ActionAnswer}
      errors:
        application/json: {$ref: Error}
  POST /tags/{tag}/follow:
    authentication: [token]
    id: follow_hashtag
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: Tag}
      errors:
        application/json: {$ref: Error}
  POST /threads:
    authentication: [token]
    body:
      content:
        application/json: {$ref: ThreadBody}
      required: true
    id: post_thread
    parameters:
      properties:
        header idempotency-key: {maxLength: 255, minLength: 1, pattern: '^[!-~]([ -~]*[!-~])?$', type: string}
    responses:
      '200':
        application/json: {$ref: PostedAnswer}
      errors:
        application/json: {$ref: Error}
  POST /tweet:
    authentication: [token]
    body:
      content:
        application/json: {$ref: PostBody}
      required: true
    id: post_tweet
    parameters:
      properties:
        header idempotency-key: {maxLength: 255, minLength: 1, pattern: '^[!-~]([ -~]*[!-~])?$', type: string}
    responses:
      '200':
        application/json: {$ref: TweetAnswer}
      errors:
        application/json: {$ref: Error}
  POST /tweet/{tweet_id}/bookmark:
    authentication: [token]
    body:
      content:
        application/json: {$ref: BookmarkBody}
      required: false
    id: bookmark
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: TweetAnswer}
      errors:
        application/json: {$ref: Error}
  POST /tweet/{tweet_id}/like:
    authentication: [token]
    id: like
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: TweetAnswer}
      errors:
        application/json: {$ref: Error}
  POST /tweet/{tweet_id}/mute:
    authentication: [token]
    id: mute_thread
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: TweetAnswer}
      errors:
        application/json: {$ref: Error}
  POST /tweet/{tweet_id}/pin:
    authentication: [token]
    id: pin
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: TweetAnswer}
      errors:
        application/json: {$ref: Error}
  POST /tweet/{tweet_id}/reply:
    authentication: [token]
    body:
      content:
        application/json: {$ref: PostBody}
      required: true
    id: reply
    parameters:
      properties:
        header idempotency-key: {maxLength: 255, minLength: 1, pattern: '^[!-~]([ -~]*[!-~])?$', type: string}
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: TweetAnswer}
      errors:
        application/json: {$ref: Error}
  POST /tweet/{tweet_id}/repost:
    authentication: [token]
    id: repost
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: RepostAnswer}
      errors:
        application/json: {$ref: Error}
  POST /tweet/{tweet_id}/vote:
    authentication: [token]
    body:
      content:
        application/json: {$ref: VoteBody}
      required: true
    id: vote
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: TweetAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/email/release:
    authentication: [none]
    body:
      content:
        application/json: {$ref: LinkBody}
      required: true
    id: release_email
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  POST /users/forgot:
    authentication: [none]
    body:
      content:
        application/json: {$ref: ForgotBody}
      required: true
    id: forgot_password
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  POST /users/login:
    authentication: [none]
    body:
      content:
        application/json: {$ref: LoginBody}
      required: true
    id: log_in
    responses:
      '200':
        application/json: {$ref: SessionAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/login/suspended:
    authentication: [none]
    body:
      content:
        application/json: {$ref: LoginBody}
      required: true
    id: log_in_suspended
    responses:
      '200':
        application/json: {$ref: SuspensionAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/logout:
    authentication: [none]
    body:
      content:
        application/json: {$ref: RefreshBody}
      required: true
    id: log_out
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  POST /users/me/announcements/{announcement_id}/read:
    authentication: [token]
    id: mark_announcement_read
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  POST /users/me/confirm:
    authentication: [token]
    body:
      content:
        application/json: {$ref: ConfirmSessionBody}
      required: true
    id: confirm_session
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  POST /users/me/conversations/{conversation_id}/read:
    authentication: [token]
    body:
      content:
        application/json: {$ref: ReadChatBody}
      required: false
    id: mark_conversation_read
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: UnreadChatsAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/drafts:
    authentication: [token]
    body:
      content:
        application/json: {$ref: ThreadBody}
      required: true
    id: save_draft
    parameters:
      properties:
        header idempotency-key: {maxLength: 255, minLength: 1, pattern: '^[!-~]([ -~]*[!-~])?$', type: string}
    responses:
      '200':
        application/json: {$ref: DraftAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/drafts/{draft_id}/publish:
    authentication: [token]
    id: post_draft
    parameters:
      properties:
        header idempotency-key: {maxLength: 255, minLength: 1, pattern: '^[!-~]([ -~]*[!-~])?$', type: string}
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: PostedAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/email:
    authentication: [token]
    body:
      content:
        application/json: {$ref: EmailBody}
      required: true
    id: change_email
    responses:
      '200':
        application/json: {$ref: EmailAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/email/confirm:
    authentication: [token]
    body:
      content:
        application/json: {$ref: LinkBody}
      required: true
    id: confirm_email
    responses:
      '200':
        application/json: {$ref: SessionAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/email/resend:
    authentication: [token]
    id: resend_confirmation
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  POST /users/me/export:
    authentication: [token]
    body:
      content:
        application/json: {$ref: ExportBody}
      required: false
    id: start_export
    parameters:
      properties:
        header idempotency-key: {maxLength: 255, minLength: 1, pattern: '^[!-~]([ -~]*[!-~])?$', type: string}
    responses:
      '200':
        application/json: {$ref: JobAnswer}
      '202':
        application/json: {$ref: JobAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/factors:
    authentication: [token]
    id: turn_on_two_factor
    responses:
      '200':
        application/json: {$ref: ActivationAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/factors/authenticator:
    authentication: [token]
    body:
      content:
        application/json: {$ref: FirstCodeBody}
      required: true
    id: add_authenticator
    responses:
      '200':
        application/json: {$ref: ActivationAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/factors/authenticator/key:
    authentication: [token]
    id: begin_authenticator
    responses:
      '200':
        application/json: {$ref: AuthenticatorKeyAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/factors/recovery-codes:
    authentication: [token]
    id: replace_recovery_codes
    responses:
      '200':
        application/json: {$ref: RecoveryCodesAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/filters:
    authentication: [token]
    body:
      content:
        application/json: {$ref: FilterBody}
      required: true
    id: create_filter
    parameters:
      properties:
        header idempotency-key: {maxLength: 255, minLength: 1, pattern: '^[!-~]([ -~]*[!-~])?$', type: string}
    responses:
      '200':
        application/json: {$ref: FilterAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/follow-requests/{name}:
    authentication: [token]
    id: accept_follow_request
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: UserAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/import:
    authentication: [token]
    body:
      content:
        multipart/form-data: {$ref: ImportBody}
      required: true
    id: start_import
    parameters:
      properties:
        header idempotency-key: {maxLength: 255, minLength: 1, pattern: '^[!-~]([ -~]*[!-~])?$', type: string}
    responses:
      '200':
        application/json: {$ref: JobAnswer}
      '202':
        application/json: {$ref: JobAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/lists:
    authentication: [token]
    body:
      content:
        application/json: {$ref: ListBody}
      required: true
    id: create_list
    parameters:
      properties:
        header idempotency-key: {maxLength: 255, minLength: 1, pattern: '^[!-~]([ -~]*[!-~])?$', type: string}
    responses:
      '200':
        application/json: {$ref: ListAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/moderation/{action_id}/answer:
    authentication: [token]
    body:
      content:
        application/json: {$ref: AnswerBody}
      required: true
    id: answer_action
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: ActionAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/notifications/read:
    authentication: [token]
    body:
      content:
        application/json: {$ref: ReadBody}
      required: true
    id: mark_notifications_read
    responses:
      '200':
        application/json: {$ref: UnreadAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/notifications/read-each:
    authentication: [token]
    body:
      content:
        application/json: {$ref: ReadEachBody}
      required: true
    id: mark_each_notification_read
    responses:
      '200':
        application/json: {$ref: UnreadAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/notifications/requests/accept:
    authentication: [token]
    body:
      content:
        application/json: {$ref: NotificationRequestsBody}
      required: true
    id: accept_notification_requests
    responses:
      '200':
        application/json: {$ref: AnsweredAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/notifications/requests/dismiss:
    authentication: [token]
    body:
      content:
        application/json: {$ref: NotificationRequestsBody}
      required: true
    id: dismiss_notification_requests
    responses:
      '200':
        application/json: {$ref: AnsweredAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/notifications/requests/dismiss-all:
    authentication: [token]
    body:
      content:
        application/json: {$ref: AllNotificationRequestsBody}
      required: true
    id: dismiss_all_notification_requests
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  POST /users/me/password:
    authentication: [token]
    body:
      content:
        application/json: {$ref: PasswordBody}
      required: true
    id: change_password
    responses:
      '204': {}
      errors:
        application/json: {$ref: Error}
  POST /users/me/scheduled:
    authentication: [token]
    body:
      content:
        application/json: {$ref: ScheduleBody}
      required: true
    id: schedule
    parameters:
      properties:
        header idempotency-key: {maxLength: 255, minLength: 1, pattern: '^[!-~]([ -~]*[!-~])?$', type: string}
    responses:
      '200':
        application/json: {$ref: DraftAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/me/username:
    authentication: [token]
    body:
      content:
        application/json: {$ref: UsernameBody}
      required: true
    id: change_username
    responses:
      '200':
        application/json: {$ref: SessionAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/refresh:
    authentication: [none]
    body:
      content:
        application/json: {$ref: RefreshBody}
      required: true
    id: refresh_session
    responses:
      '200':
        application/json: {$ref: TokensAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/register:
    authentication: [none]
    body:
      content:
        application/json: {$ref: RegisterBody}
      required: true
    id: register
    responses:
      '200':
        application/json: {$ref: SessionAnswer}
      '202':
        application/json: {$ref: ApplicationAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/reset:
    authentication: [none]
    body:
      content:
        application/json: {$ref: ResetBody}
      required: true
    id: reset_password
    responses:
      '200':
        application/json: {$ref: SessionAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/{name}/block:
    authentication: [token]
    id: block
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: UserAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/{name}/follow:
    authentication: [token]
    id: follow_user
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: UserAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/{name}/mute:
    authentication: [token]
    body:
      content:
        application/json: {$ref: MuteBody}
      required: false
    id: mute
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: UserAnswer}
      errors:
        application/json: {$ref: Error}
  POST /users/{name}/note:
    authentication: [token]
    body:
      content:
        application/json: {$ref: NoteBody}
      required: true
    id: write_note
    parameters:
      properties:
        path 1: {type: string}
    responses:
      '200':
        application/json: {$ref: UserAnswer}
      errors:
        application/json: {$ref: Error}
  PUT /users/me/auto-deletion:
    authentication: [token]
    body:
      content:
        application/json: {$ref: AutoDeletionBody}
      required: true
    id: set_auto_deletion
    responses:
      '200':
        application/json: {$ref: AutoDeletionAnswer}
      errors:
        application/json: {$ref: Error}
  PUT /users/me/notifications/mail:
    authentication: [token]
    body:
      content:
        application/json: {$ref: MailBody}
      required: true
    id: set_mail_setting
    responses:
      '200':
        application/json: {$ref: MailAnswer}
      errors:
        application/json: {$ref: Error}
schemas:
  Action:
    properties:
      answer: {type: string}
      created_at: {format: date-time, type: string}
      ends_at:
        format: date-time
        type: [string, 'null']
      explanation: {type: string}
      has_reason: {type: boolean}
      id: {minLength: 1, type: string}
      kind: {minLength: 1, type: string}
      reason: {minLength: 1, type: string}
      removed_tweets:
        items: {$ref: RemovedTweet}
        type: array
      response: {type: string}
      tweet_ids:
        items: {minLength: 1, type: string}
        type: array
      undone_at:
        format: date-time
        type: [string, 'null']
      upheld_at:
        format: date-time
        type: [string, 'null']
    required: [answer, created_at, ends_at, explanation, has_reason, id, kind, reason, removed_tweets, response, tweet_ids, undone_at, upheld_at]
    type: object
  ActionAnswer:
    properties:
      action: {$ref: Action}
    required: [action]
    type: object
  ActionEnum:
    enum: [hide, warn]
    type: string
  ActionsAnswer:
    properties:
      actions:
        items: {$ref: Action}
        type: array
      next:
        minLength: 1
        type: [string, 'null']
    required: [actions, next]
    type: object
  ActivationAnswer:
    properties:
      recovery_codes:
        items: {minLength: 1, type: string}
        type: array
      session:
        oneOf:
        - {$ref: SessionAnswer}
        - {type: 'null'}
    required: [recovery_codes, session]
    type: object
  AllNotificationRequestsBody:
    additionalProperties: false
    properties:
      up_to: {minLength: 1, type: string}
    required: [up_to]
    type: object
  AllowedApp:
    properties:
      allowed_at: {format: date-time, type: string}
      id: {minLength: 1, type: string}
      name: {minLength: 1, type: string}
      scopes:
        items: {minLength: 1, type: string}
        type: array
      used_at: {format: date-time, type: string}
      website:
        minLength: 1
        type: [string, 'null']
    required: [allowed_at, id, name, scopes, used_at, website]
    type: object
  AllowedAppsAnswer:
    properties:
      apps:
        items: {$ref: AllowedApp}
        type: array
    required: [apps]
    type: object
  Announcement:
    properties:
      ends_at:
        format: date-time
        type: [string, 'null']
      html: {minLength: 1, type: string}
      id: {minLength: 1, type: string}
      read: {type: boolean}
      starts_at: {format: date-time, type: string}
      text: {minLength: 1, type: string}
      updated_at: {format: date-time, type: string}
    required: [ends_at, html, id, read, starts_at, text, updated_at]
    type: object
  AnnouncementsAnswer:
    properties:
      announcements:
        items: {$ref: Announcement}
        type: array
    required: [announcements]
    type: object
  AnswerBody:
    additionalProperties: false
    properties:
      text: {maxLength: 1000, minLength: 1, type: string}
    required: [text]
    type: object
  AnsweredAnswer:
    properties:
      answered: {type: integer}
    required: [answered]
    type: object
  ApplicationAnswer:
    properties:
      awaits_approval: {type: boolean}
    required: [awaits_approval]
    type: object
  Attachment:
    properties:
      alt: {type: string}
      blurhash: {type: string}
      duration:
        format: double
        type: [number, 'null']
      focus:
        allOf:
        - {$ref: FocalPoint}
      height: {type: integer}
      id: {minLength: 1, type: string}
      kind: {minLength: 1, type: string}
      preview_url: {minLength: 1, type: string}
      url: {minLength: 1, type: string}
      width: {type: integer}
    required: [alt, blurhash, duration, focus, height, id, kind, preview_url, url, width]
    type: object
  AuthenticatorKeyAnswer:
    properties:
      key: {minLength: 1, type: string}
      link: {minLength: 1, type: string}
    required: [key, link]
    type: object
  Author:
    properties:
      avatar_url:
        minLength: 1
        type: [string, 'null']
      display_name: {minLength: 1, type: string}
      hides_from_search: {type: boolean}
      id: {minLength: 1, type: string}
      limited: {type: boolean}
      locked: {type: boolean}
      quote_policy: {minLength: 1, type: string}
      reply_policy: {minLength: 1, type: string}
      username: {minLength: 1, type: string}
    required: [avatar_url, display_name, id, locked, username]
    type: object
  AutoDeletion:
    additionalProperties: false
    properties:
      after_days: {maximum: 3650, minimum: 7, type: integer}
      keep_bookmarked: {default: true, type: boolean}
      keep_from_likes:
        maximum: 1000000000
        minimum: 1
        type: [integer, 'null']
      keep_imported: {default: true, type: boolean}
      keep_media: {default: false, type: boolean}
      keep_messages: {default: true, type: boolean}
      keep_pinned: {default: true, type: boolean}
      keep_polls: {default: false, type: boolean}
      keep_reposts: {default: false, type: boolean}
      starts_at: {format: date-time, type: string}
    required: [after_days, starts_at]
    type: object
  AutoDeletionAnswer:
    properties:
      auto_deletion:
        oneOf:
        - {$ref: AutoDeletion}
        - {type: 'null'}
    required: [auto_deletion]
    type: object
  AutoDeletionBody:
    additionalProperties: false
    properties:
      after_days: {maximum: 3650, minimum: 7, type: integer}
      keep_bookmarked: {default: true, type: boolean}
      keep_from_likes:
        maximum: 1000000000
        minimum: 1
        type: [integer, 'null']
      keep_imported: {default: true, type: boolean}
      keep_media: {default: false, type: boolean}
      keep_messages: {default: true, type: boolean}
      keep_pinned: {default: true, type: boolean}
      keep_polls: {default: false, type: boolean}
      keep_reposts: {default: false, type: boolean}
      password: {maxLength: 512, minLength: 1, type: string, writeOnly: true}
    required: [after_days]
    type: object
  BookmarkBody:
    additionalProperties: false
    properties:
      folder: {maxLength: 50, type: string}
    type: object
  BookmarksAnswer:
    properties:
      folders:
        items: {minLength: 1, type: string}
        type: array
      next:
        minLength: 1
        type: [string, 'null']
      previous: {minLength: 1, type: string}
      tweets:
        items: {$ref: Tweet}
        type: array
      unavailable:
        items: {minLength: 1, type: string}
        type: array
    required: [next, tweets, unavailable]
    type: object
  Chat:
    properties:
      followed_ids:
        items: {minLength: 1, type: string}
        type: array
      id: {minLength: 1, type: string}
      last_tweet:
        oneOf:
        - {$ref: Tweet}
        - {type: 'null'}
      muted: {type: boolean}
      unreachable_ids:
        items: {minLength: 1, type: string}
        type: array
      unread: {type: boolean}
      users:
        items: {$ref: Author}
        type: array
    required: [id, last_tweet, muted, unread, users]
    type: object
  ChatAnswer:
    properties:
      conversation: {$ref: Chat}
      next:
        minLength: 1
        type: [string, 'null']
      previous: {minLength: 1, type: string}
      tweets:
        items: {$ref: Tweet}
        type: array
    required: [conversation, next, tweets]
    type: object
  ChatsAnswer:
    properties:
      conversations:
        items: {$ref: Chat}
        type: array
      next:
        minLength: 1
        type: [string, 'null']
      previous: {minLength: 1, type: string}
    required: [conversations, next]
    type: object
  ConfirmSessionBody:
    additionalProperties: false
    anyOf:
    - required: [password]
    - required: [passkey]
    - required: [code]
    properties:
      code: {maxLength: 100, type: string}
      passkey: {maxLength: 30000, type: string}
      password: {maxLength: 512, minLength: 1, type: string, writeOnly: true}
    type: object
  ContextsEnum:
    enum: [home, notifications, threads, public]
    type: string
  DeleteAccountBody:
    additionalProperties: false
    properties:
      password: {maxLength: 512, minLength: 1, type: string, writeOnly: true}
    type: object
  DeletedTweetsEnum:
    enum: [restore, skip]
    type: string
  DeletionPreviewAnswer:
    properties:
      is_more: {type: boolean}
      num_reposts: {type: integer}
      num_tweets: {type: integer}
    required: [is_more, num_reposts, num_tweets]
    type: object
  Download:
    properties:
      run: {type: integer}
      size: {type: integer}
      url: {minLength: 1, type: string}
    required: [run, size, url]
    type: object
  Draft:
    properties:
      failure:
        minLength: 1
        type: [string, 'null']
      id: {minLength: 1, type: string}
      media:
        items: {$ref: Attachment}
        type: array
      parts:
        items: {$ref: PartBody}
        type: array
      recipient_ids:
        items: {minLength: 1, type: string}
        type: [array, 'null']
      reply_to:
        minLength: 1
        type: [string, 'null']
      scheduled_at:
        format: date-time
        type: [string, 'null']
      updated_at: {format: date-time, type: string}
      visibility:
        minLength: 1
        type: [string, 'null']
      widest_visibility:
        minLength: 1
        type: [string, 'null']
    required: [failure, id, media, parts, recipient_ids, reply_to, scheduled_at, updated_at, visibility, widest_visibility]
    type: object
  DraftAnswer:
    properties:
      draft: {$ref: Draft}
    required: [draft]
    type: object
  DraftChangesBodyVisibilityEnum:
    enum: [usual, public, unlisted, followers, mentioned]
    type: string
  DraftsAnswer:
    properties:
      drafts:
        items: {$ref: Draft}
        type: array
      next:
        minLength: 1
        type: [string, 'null']
    required: [drafts, next]
    type: object
  EmailAnswer:
    properties:
      email:
        minLength: 1
        type: [string, 'null']
      email_state:
        allOf:
        - {$ref: EmailStateEnum}
      new_email:
        minLength: 1
        type: [string, 'null']
      notice:
        allOf:
        - {$ref: NoticeEnum}
    required: [email, email_state, new_email]
    type: object
  EmailBody:
    additionalProperties: false
    properties:
      email: {maxLength: 254, minLength: 1, type: string}
      password: {maxLength: 512, minLength: 1, type: string, writeOnly: true}
    required: [email]
    type: object
  EmailStateEnum:
    enum: [confirmed, assumed, unconfirmed, released]
    type: string
  Entities:
    properties:
      hashtags:
        items: {$ref: Hashtag}
        type: array
      mentions:
        items: {$ref: Mention}
        type: array
      urls:
        items: {$ref: Url}
        type: array
    required: [hashtags, mentions, urls]
    type: object
  Error:
    properties:
      error: {$ref: ErrorDetail}
    required: [error]
    type: object
  ErrorDetail:
    properties:
      code: {minLength: 1, type: string}
      fields:
        additionalProperties:
          items: {minLength: 1, type: string}
          type: array
        type: object
      message: {minLength: 1, type: string}
    required: [code, fields, message]
    type: object
  ExportBody:
    additionalProperties: false
    properties:
      password: {maxLength: 512, minLength: 1, type: string, writeOnly: true}
    type: object
  FactorsAnswer:
    properties:
      admin_needs_factor: {type: boolean}
      authenticator: {type: boolean}
      confirmed: {type: boolean}
      num_recovery_codes: {type: integer}
      passkeys:
        items: {$ref: Passkey}
        type: array
      two_factor: {type: boolean}
    required: [admin_needs_factor, authenticator, confirmed, num_recovery_codes, passkeys, two_factor]
    type: object
  Feed:
    properties:
      conversations:
        items: {$ref: FeedConversation}
        type: array
      count: {type: integer}
      limit: {type: integer}
      next:
        minLength: 1
        type: [string, 'null']
      offset: {type: integer}
      previous: {minLength: 1, type: string}
      tweets:
        items: {$ref: Tweet}
        type: array
    required: [count, limit, next, offset, tweets]
    type: object
  FeedConversation:
    properties:
      gaps_after:
        items: {minLength: 1, type: string}
        type: array
      tweet_ids:
        items: {minLength: 1, type: string}
        type: array
    required: [gaps_after, tweet_ids]
    type: object
  Filter:
    properties:
      action: {minLength: 1, type: string}
      contexts:
        items: {$ref: ContextsEnum}
        type: array
      id: {minLength: 1, type: string}
      phrase: {minLength: 1, type: string}
      until:
        format: date-time
        type: [string, 'null']
      whole_word: {type: boolean}
    required: [action, contexts, id, phrase, until, whole_word]
    type: object
  FilterAnswer:
    properties:
      filter: {$ref: Filter}
    required: [filter]
    type: object
  FilterBody:
    additionalProperties: false
    properties:
      action:
        allOf:
        - {$ref: ActionEnum}
      contexts:
        items: {$ref: ContextsEnum}
        maxItems: 4
        minItems: 1
        type: array
      duration: {maximum: 2147483647, minimum: 0, type: integer}
      phrase: {maxLength: 100, minLength: 1, type: string}
      whole_word: {type: boolean}
    required: [phrase]
    type: object
  FiltersAnswer:
    properties:
      filters:
        items: {$ref: Filter}
        type: array
      next:
        minLength: 1
        type: [string, 'null']
    required: [filters, next]
    type: object
  FirstCodeBody:
    additionalProperties: false
    properties:
      code: {maxLength: 100, minLength: 1, type: string}
    required: [code]
    type: object
  FocalPoint:
    properties:
      x: {format: double, type: number}
      y: {format: double, type: number}
    required: [x, y]
    type: object
  FocusBody:
    additionalProperties: false
    properties:
      x: {format: double, maximum: 1, minimum: -1, type: number}
      y: {format: double, maximum: 1, minimum: -1, type: number}
    required: [x, y]
    type: object
  Follow:
    properties:
      created_at: {format: date-time, type: string}
      follower_id: {minLength: 1, type: string}
      following_id: {minLength: 1, type: string}
      id: {minLength: 1, type: string}
    required: [created_at, follower_id, following_id, id]
    type: object
  FollowAnswer:
    properties:
      follow:
        oneOf:
        - {$ref: Follow}
        - {type: 'null'}
      message: {minLength: 1, type: string}
    required: [follow, message]
    type: object
  FollowBody:
    additionalProperties: false
    properties:
      following_id: {minLength: 1, type: string}
    required: [following_id]
    type: object
  FollowOf:
    properties:
      created_at: {format: date-time, type: string}
      follower_id: {minLength: 1, type: string}
      following_id: {minLength: 1, type: string}
      id: {minLength: 1, type: string}
      user:
        allOf:
        - {$ref: User}
    required: [created_at, follower_id, following_id, id, user]
    type: object
  FollowedTag:
    properties:
      following: {type: boolean}
      name: {minLength: 1, type: string}
      tag: {minLength: 1, type: string}
    required: [following, name, tag]
    type: object
  FollowsAnswer:
    properties:
      next:
        minLength: 1
        type: [string, 'null']
      result:
        items: {$ref: FollowOf}
        type: array
    required: [next, result]
    type: object
  ForgotBody:
    additionalProperties: false
    properties:
      email: {maxLength: 254, minLength: 1, type: string}
    required: [email]
    type: object
  FoundTagsAnswer:
    properties:
      names:
        items: {minLength: 1, type: string}
        type: array
      tags:
        items: {minLength: 1, type: string}
        type: array
    required: [names, tags]
    type: object
  FoundUsersAnswer:
    properties:
      users:
        items: {$ref: User}
        type: array
    required: [users]
    type: object
  Hashtag:
    properties:
      end: {type: integer}
      start: {type: integer}
      tag: {minLength: 1, type: string}
    required: [end, start, tag]
    type: object
  Health:
    properties:
      status: {$ref: HealthStatusEnum}
    required: [status]
    type: object
  HealthStatusEnum:
    enum: [ok]
    type: string
  HelloAnswer:
    properties:
      message: {minLength: 1, type: string}
    required: [message]
    type: object
  ImportBody:
    additionalProperties: false
    properties:
      deleted_tweets:
        allOf:
        - {$ref: DeletedTweetsEnum}
      file: {format: binary, minLength: 1, type: string}
      file_name: {maxLength: 255, type: string}
      kind:
        allOf:
        - {$ref: ImportBodyKindEnum}
      visibility:
        allOf:
        - {$ref: VisibilityEnum}
    required: [file]
    type: object
  ImportBodyKindEnum:
    enum: [follows, blocks, mutes, bookmarks, tweets, lists, domains]
    type: string
  Intervention:
    properties:
      kind: {minLength: 1, type: string}
      made_at: {format: date-time, type: string}
      maker: {minLength: 1, type: string}
    required: [kind, made_at, maker]
    type: object
  Job:
    properties:
      content:
        minLength: 1
        type: [string, 'null']
      created_at: {format: date-time, type: string}
      done: {type: integer}
      download:
        oneOf:
        - {$ref: Download}
        - {type: 'null'}
      error:
        minLength: 1
        type: [string, 'null']
      expires_at: {format: date-time, type: string}
      file_name: {minLength: 1, type: string}
      id: {minLength: 1, type: string}
      kind: {$ref: JobKindEnum}
      num_problems: {type: integer}
      state: {$ref: JobStateEnum}
      total:
        type: [integer, 'null']
      used: {type: integer}
    required: [content, created_at, done, download, error, expires_at, file_name, id, kind, num_problems, state, total, used]
    type: object
  JobAnswer:
    properties:
      job: {$ref: Job}
    required: [job]
    type: object
  JobKindEnum:
    enum: [export, import]
    type: string
  JobStateEnum:
    enum: [waiting, running, done, failed]
    type: string
  JobsAnswer:
    properties:
      jobs:
        items: {$ref: Job}
        type: array
      next:
        minLength: 1
        type: [string, 'null']
    required: [jobs, next]
    type: object
  LinkBody:
    additionalProperties: false
    properties:
      link: {minLength: 1, type: string}
    required: [link]
    type: object
  LinkPreview:
    properties:
      blurhash: {type: string}
      description: {type: string}
      height: {type: integer}
      host: {minLength: 1, type: string}
      image_url:
        minLength: 1
        type: [string, 'null']
      title: {minLength: 1, type: string}
      url: {minLength: 1, type: string}
      width: {type: integer}
    required: [blurhash, description, height, host, image_url, title, url, width]
    type: object
  LinkPreviewAnswer:
    properties:
      link_preview:
        oneOf:
        - {$ref: LinkPreview}
        - {type: 'null'}
      state: {minLength: 1, type: string}
    required: [link_preview, state]
    type: object
  LinkPreviewBody:
    additionalProperties: false
    properties:
      content: {maxLength: 4000, minLength: 1, type: string}
    required: [content]
    type: object
  ListAnswer:
    properties:
      list: {$ref: PeopleList}
    required: [list]
    type: object
  ListBody:
    additionalProperties: false
    properties:
      name: {maxLength: 50, minLength: 1, type: string}
    required: [name]
    type: object
  ListFeed:
    properties:
      conversations:
        items: {$ref: FeedConversation}
        type: array
      next:
        minLength: 1
        type: [string, 'null']
      previous: {minLength: 1, type: string}
      tweets:
        items: {$ref: Tweet}
        type: array
    required: [next, tweets]
    type: object
  ListedSession:
    properties:
      current: {type: boolean}
      device:
        minLength: 1
        type: [string, 'null']
      id: {minLength: 1, type: string}
      method: {minLength: 1, type: string}
      started_at: {format: date-time, type: string}
      used_at: {format: date-time, type: string}
    required: [current, device, id, method, started_at, used_at]
    type: object
  ListsAnswer:
    properties:
      lists:
        items: {$ref: PeopleList}
        type: array
      next:
        minLength: 1
        type: [string, 'null']
    required: [lists, next]
    type: object
  LoginBody:
    additionalProperties: false
    properties:
      code: {maxLength: 100, type: string}
      email: {maxLength: 254, minLength: 1, type: string}
      password: {maxLength: 512, minLength: 1, type: string, writeOnly: true}
    required: [email, password]
    type: object
  MailAnswer:
    additionalProperties: false
    properties:
      mentions: {type: boolean}
      messages: {type: boolean}
      refusal:
        minLength: 1
        type: [string, 'null']
    required: [mentions, messages, refusal]
    type: object
  MailBody:
    additionalProperties: false
    properties:
      mentions: {type: boolean}
      messages: {type: boolean}
    required: [mentions, messages]
    type: object
  MediaAnswer:
    properties:
      media: {$ref: Upload}
    required: [media]
    type: object
  Mention:
    properties:
      end: {type: integer}
      start: {type: integer}
      user_id: {minLength: 1, type: string}
      username: {minLength: 1, type: string}
    required: [end, start, user_id, username]
    type: object
  MessageAnswer:
    properties:
      message: {minLength: 1, type: string}
    required: [message]
    type: object
  MessagesFromEnum:
    enum: [everyone, following]
    type: string
  MuteBody:
    additionalProperties: false
    properties:
      duration: {maximum: 315360000, minimum: 1, type: integer}
      notifications: {type: boolean}
    type: object
  NoteBody:
    additionalProperties: false
    properties:
      note: {maxLength: 2000, type: string}
    required: [note]
    type: object
  NoticeEnum:
    enum: [unsent, corrected]
    type: string
  Notification:
    properties:
      about: {minLength: 1, type: string}
      actors:
        items: {$ref: User}
        type: array
      app_id: {minLength: 1, type: string}
      count: {type: integer}
      created_at: {format: date-time, type: string}
      held: {type: boolean}
      id: {minLength: 1, type: string}
      kind: {$ref: NotificationKindEnum}
      read: {type: boolean}
      tweet:
        oneOf:
        - {$ref: Tweet}
        - {type: 'null'}
    required: [actors, app_id, count, created_at, id, kind, read, tweet]
    type: object
  NotificationKindEnum:
    enum: [mention, reply, quote, like, repost, follow, follow_request, follow_accepted, edited, moderation, poll, draft_failed, post]
    type: string
  NotificationPolicy:
    properties:
      limited_accounts: {$ref: VerdictEnum}
      messages: {$ref: VerdictEnum}
      new_accounts: {$ref: VerdictEnum}
      not_followers: {$ref: VerdictEnum}
      not_following: {$ref: VerdictEnum}
    required: [limited_accounts, messages, new_accounts, not_followers, not_following]
    type: object
  NotificationPolicyAnswer:
    properties:
      policy: {$ref: NotificationPolicy}
      waiting: {$ref: WaitingNotifications}
    required: [policy, waiting]
    type: object
  NotificationRequest:
    properties:
      actor: {$ref: User}
      count: {type: integer}
      created_at: {format: date-time, type: string}
      id: {minLength: 1, type: string}
      tweet:
        oneOf:
        - {$ref: Tweet}
        - {type: 'null'}
      updated_at: {format: date-time, type: string}
    required: [actor, count, created_at, id, tweet, updated_at]
    type: object
  NotificationRequestAnswer:
    properties:
      request: {$ref: NotificationRequest}
    required: [request]
    type: object
  NotificationRequestsAnswer:
    properties:
      next:
        minLength: 1
        type: [string, 'null']
      previous: {minLength: 1, type: string}
      requests:
        items: {$ref: NotificationRequest}
        type: array
    required: [next, requests]
    type: object
  NotificationRequestsBody:
    additionalProperties: false
    properties:
      ids:
        items: {minLength: 1, type: string}
        maxItems: 100
        type: array
    required: [ids]
    type: object
  NotificationsAnswer:
    properties:
      next:
        minLength: 1
        type: [string, 'null']
      notifications:
        items: {$ref: Notification}
        type: array
      previous: {minLength: 1, type: string}
    required: [next, notifications]
    type: object
  NullEnum: {type: 'null'}
  OneChatAnswer:
    properties:
      conversation: {$ref: Chat}
    required: [conversation]
    type: object
  OwnReport:
    properties:
      closed_at:
        format: date-time
        type: [string, 'null']
      created_at: {format: date-time, type: string}
      forwarded: {type: boolean}
      id: {minLength: 1, type: string}
      reason: {minLength: 1, type: string}
      text: {type: string}
      username: {minLength: 1, type: string}
    required: [closed_at, created_at, id, reason, text, username]
    type: object
  OwnTweetsAnswer:
    properties:
      next:
        minLength: 1
        type: [string, 'null']
      previous: {minLength: 1, type: string}
      tweets:
        items: {$ref: Tweet}
        type: array
      unavailable:
        items: {minLength: 1, type: string}
        type: array
    required: [next, tweets, unavailable]
    type: object
  PartBody:
    additionalProperties: false
    anyOf:
    - required: [content]
    - required: [media_ids]
    - required: [quote_of]
    properties:
      content: {default: '', maxLength: 4000, type: string}
      content_warning: {maxLength: 100, type: string}
      language: {type: string}
      media_ids:
        items: {minLength: 1, type: string}
        maxItems: 10
        type: array
      poll: {$ref: PollBody}
      quote_of: {minLength: 1, type: string}
      quote_policy:
        allOf:
        - {$ref: QuotePolicyEnum}
      reply_policy:
        allOf:
        - {$ref: ReplyPolicyEnum}
      sensitive: {type: boolean}
      without_preview: {type: boolean}
    type: object
  Passkey:
    properties:
      created_at: {format: date-time, type: string}
      host: {minLength: 1, type: string}
      id: {minLength: 1, type: string}
      name: {minLength: 1, type: string}
      used_at:
        format: date-time
        type: [string, 'null']
    required: [created_at, host, id, name, used_at]
    type: object
  PasswordBody:
    additionalProperties: false
    properties:
      new_password: {maxLength: 128, minLength: 7, type: string, writeOnly: true}
      password: {maxLength: 512, minLength: 1, type: string, writeOnly: true}
    required: [new_password, password]
    type: object
  PasswordLink:
    properties:
      made_at: {format: date-time, type: string}
      maker: {minLength: 1, type: string}
    required: [made_at, maker]
    type: object
  PatchedChatChangesBody:
    additionalProperties: false
    properties:
      hidden: {type: boolean}
      muted: {type: boolean}
      unread: {type: boolean}
    type: object
  PatchedDraftChangesBody:
    additionalProperties: false
    properties:
      parts:
        items: {$ref: PartBody}
        maxItems: 25
        minItems: 1
        type: array
      recipient_ids:
        items: {minLength: 1, type: string}
        maxItems: 50
        minItems: 0
        type: array
      reply_to: {type: string}
      scheduled_at: {type: string}
      visibility:
        allOf:
        - {$ref: DraftChangesBodyVisibilityEnum}
    type: object
  PatchedEditBody:
    additionalProperties: false
    properties:
      check_names: {type: boolean}
      content: {type: string}
      content_warning: {maxLength: 100, type: string}
      keep_recipients: {type: boolean}
      language: {type: string}
      media_ids:
        items: {minLength: 1, type: string}
        maxItems: 10
        type: array
      poll: {$ref: PollBody}
      reset_votes: {type: boolean}
      sensitive: {type: boolean}
      without_preview: {type: boolean}
    type: object
  PatchedFilterChangesBody:
    additionalProperties: false
    properties:
      action:
        allOf:
        - {$ref: ActionEnum}
      contexts:
        items: {$ref: ContextsEnum}
        maxItems: 4
        minItems: 1
        type: array
      duration: {maximum: 2147483647, minimum: 0, type: integer}
      phrase: {maxLength: 100, minLength: 1, type: string}
      whole_word: {type: boolean}
    type: object
  PatchedFollowChoicesBody:
    additionalProperties: false
    anyOf:
    - required: [notifies]
    - required: [shows_reposts]
    properties:
      notifies: {type: boolean}
      shows_reposts: {type: boolean}
    type: object
  PatchedListChangesBody:
    additionalProperties: false
    properties:
      name: {maxLength: 50, minLength: 1, type: string}
    type: object
  PatchedMediaBody:
    additionalProperties: false
    properties:
      alt: {maxLength: 1500, type: string}
      focus:
        allOf:
        - {$ref: FocusBody}
    type: object
  PatchedNotificationPolicyBody:
    additionalProperties: false
    properties:
      limited_accounts:
        allOf:
        - {$ref: VerdictEnum}
      messages:
        allOf:
        - {$ref: VerdictEnum}
      new_accounts:
        allOf:
        - {$ref: VerdictEnum}
      not_followers:
        allOf:
        - {$ref: VerdictEnum}
      not_following:
        allOf:
        - {$ref: VerdictEnum}
    type: object
  PatchedPolicyBody:
    additionalProperties: false
    anyOf:
    - required: [reply_policy]
    - required: [quote_policy]
    properties:
      quote_policy:
        allOf:
        - {$ref: QuotePolicyEnum}
      reply_policy:
        allOf:
        - {$ref: ReplyPolicyEnum}
    type: object
  PatchedProfileBody:
    additionalProperties: false
    properties:
      avatar_id: {type: string}
      bio: {maxLength: 160, type: string}
      bot: {type: boolean}
      display_name: {maxLength: 50, type: string}
      federates: {type: boolean}
      fields:
        items: {$ref: ProfileFieldBody}
        maxItems: 4
        type: array
      header_id: {type: string}
      hides_follows: {type: boolean}
      hides_from_search: {type: boolean}
      location: {maxLength: 30, type: string}
      locked: {type: boolean}
      messages_from:
        allOf:
        - {$ref: MessagesFromEnum}
      quote_policy:
        allOf:
        - {$ref: QuotePolicyEnum}
      reply_policy:
        allOf:
        - {$ref: ReplyPolicyEnum}
      website: {maxLength: 200, type: string}
    type: object
  PeopleAnswer:
    properties:
      next:
        minLength: 1
        type: [string, 'null']
      users:
        items: {$ref: User}
        type: array
    required: [next, users]
    type: object
  PeopleList:
    properties:
      id: {minLength: 1, type: string}
      name: {minLength: 1, type: string}
      num_members: {type: integer}
    required: [id, name, num_members]
    type: object
  Poll:
    properties:
      choices:
        items: {type: integer}
        type: array
      ended: {type: boolean}
      endless: {type: boolean}
      expires_at: {format: date-time, type: string}
      hide_totals: {type: boolean}
      multiple: {type: boolean}
      num_voters: {type: integer}
      options:
        items: {$ref: PollOption}
        type: array
      round: {type: integer}
      shows_voters: {type: boolean}
    required: [choices, ended, expires_at, hide_totals, multiple, num_voters, options, round, shows_voters]
    type: object
  PollBody:
    additionalProperties: false
    properties:
      expires_in: {maximum: 2592000, minimum: 1, type: integer}
      hide_totals: {type: boolean}
      multiple: {type: boolean}
      options:
        items: {maxLength: 50, minLength: 1, type: string}
        maxItems: 10
        minItems: 2
        type: array
      shows_voters: {type: boolean}
    required: [options]
    type: object
  PollOption:
    properties:
      num_votes:
        type: [integer, 'null']
      text: {minLength: 1, type: string}
    required: [num_votes, text]
    type: object
  PostBody:
    additionalProperties: false
    anyOf:
    - required: [content]
    - required: [media_ids]
    - required: [quote_of]
    properties:
      content: {default: '', type: string}
      content_warning: {maxLength: 100, type: string}
      language: {type: string}
      media_ids:
        items: {minLength: 1, type: string}
        maxItems: 10
        type: array
      poll: {$ref: PollBody}
      quote_of: {minLength: 1, type: string}
      quote_policy:
        allOf:
        - {$ref: QuotePolicyEnum}
      recipient_ids:
        items: {minLength: 1, type: string}
        maxItems: 50
        minItems: 1
        type: array
      reply_policy:
        allOf:
        - {$ref: ReplyPolicyEnum}
      sensitive: {type: boolean}
      visibility:
        allOf:
        - {$ref: VisibilityEnum}
      without_preview: {type: boolean}
    type: object
  PostedAnswer:
    properties:
      message: {minLength: 1, type: string}
      tweets:
        items: {$ref: Tweet}
        type: array
    required: [message, tweets]
    type: object
  Problem:
    properties:
      cause: {minLength: 1, type: string}
      text: {minLength: 1, type: string}
      where: {minLength: 1, type: string}
    required: [cause, text, where]
    type: object
  ProblemsAnswer:
    properties:
      next:
        minLength: 1
        type: [string, 'null']
      problems:
        items: {$ref: Problem}
        type: array
    required: [next, problems]
    type: object
  ProfileField:
    properties:
      name: {minLength: 1, type: string}
      value: {type: string}
    required: [name, value]
    type: object
  ProfileFieldBody:
    additionalProperties: false
    properties:
      name: {maxLength: 50, minLength: 1, type: string}
      value: {maxLength: 200, type: string}
    required: [name, value]
    type: object
  ProfileTweetsAnswer:
    properties:
      next:
        minLength: 1
        type: [string, 'null']
      pinned:
        items: {$ref: Tweet}
        type: array
      previous: {minLength: 1, type: string}
      tweets:
        items: {$ref: Tweet}
        type: array
      unavailable:
        items: {minLength: 1, type: string}
        type: array
    required: [next, tweets]
    type: object
  PurposeEnum:
    enum: [tweet, avatar, header]
    type: string
  QuotePolicyEnum:
    enum: [everyone, followers, nobody]
    type: string
  Quoted:
    properties:
      author:
        oneOf:
        - {$ref: Author}
        - {type: 'null'}
      bookmarked: {type: boolean}
      content: {type: string}
      content_warning: {type: string}
      created_at: {format: date-time, type: string}
      edited_at:
        format: date-time
        type: [string, 'null']
      entities: {$ref: Entities}
      id: {minLength: 1, type: string}
      imported: {type: boolean}
      language: {type: string}
      liked: {type: boolean}
      link_preview:
        oneOf:
        - {$ref: LinkPreview}
        - {type: 'null'}
      media:
        items: {$ref: Attachment}
        type: array
      muted: {type: boolean}
      num_likes: {type: integer}
      num_quotes: {type: integer}
      num_replies: {type: integer}
      num_reposts: {type: integer}
      parent_deleted: {type: boolean}
      parent_id:
        minLength: 1
        type: [string, 'null']
      parent_name:
        type: [string, 'null']
      parent_url:
        type: [string, 'null']
      parent_user_id:
        minLength: 1
        type: [string, 'null']
      pinned: {type: boolean}
      poll:
        oneOf:
        - {$ref: Poll}
        - {type: 'null'}
      quote_detached: {type: boolean}
      quote_of:
        minLength: 1
        type: [string, 'null']
      quote_policy: {minLength: 1, type: string}
      reply_policy: {minLength: 1, type: string}
      reposted: {type: boolean}
      sensitive: {type: boolean}
      uri: {minLength: 1, type: string}
      url: {minLength: 1, type: string}
      user_id: {minLength: 1, type: string}
      visibility: {$ref: VisibilityEnum}
    required: [author, content, content_warning, created_at, edited_at, entities, id, imported, language, link_preview, media, num_likes, num_quotes, num_replies, num_reposts, parent_deleted, parent_id,
      parent_name, parent_url, parent_user_id, poll, quote_detached, quote_of, quote_policy, reply_policy, sensitive, user_id, visibility]
    type: object
  QuotesAnswer:
    properties:
      next:
        minLength: 1
        type: [string, 'null']
      previous: {minLength: 1, type: string}
      tweets:
        items: {$ref: Tweet}
        type: array
      unavailable:
        items: {minLength: 1, type: string}
        type: array
    required: [next, tweets]
    type: object
  ReadBody:
    additionalProperties: false
    properties:
      messages: {type: boolean}
      up_to: {minLength: 1, type: string}
    required: [up_to]
    type: object
  ReadChatBody:
    additionalProperties: false
    properties:
      up_to: {minLength: 1, type: string}
    type: object
  ReadEachBody:
    additionalProperties: false
    properties:
      ids:
        items: {minLength: 1, type: string}
        maxItems: 100
        type: array
    required: [ids]
    type: object
  Ready:
    properties:
      parts:
        additionalProperties:
          enum: [ok, down]
          type: string
        type: object
      status: {$ref: ReadyStatusEnum}
    required: [parts, status]
    type: object
  ReadyStatusEnum:
    enum: [ok, degraded, down, stopping]
    type: string
  ReasonEnum:
    enum: [spam, abuse, violence, sensitive, impersonation, illegal, other]
    type: string
  RecoveryCodesAnswer:
    properties:
      recovery_codes:
        items: {minLength: 1, type: string}
        type: array
    required: [recovery_codes]
    type: object
  RefreshBody:
    additionalProperties: false
    properties:
      refresh: {minLength: 1, type: string}
    required: [refresh]
    type: object
  RegisterBody:
    additionalProperties: false
    properties:
      email: {maxLength: 254, minLength: 1, type: string}
      invitation: {maxLength: 100, type: string}
      password: {maxLength: 128, minLength: 7, type: string, writeOnly: true}
      reason: {maxLength: 500, type: string}
      username: {maxLength: 30, minLength: 1, type: string}
    required: [email, password, username]
    type: object
  RegistrationEnum:
    enum: [open, approval, closed]
    type: string
  Relation:
    properties:
      blocking: {type: boolean}
      domain_blocking: {type: boolean}
      followed_by: {type: boolean}
      following: {type: boolean}
      hides_notifications: {type: boolean}
      muted_until:
        format: date-time
        type: [string, 'null']
      muting: {type: boolean}
      note: {type: string}
      notifies: {type: boolean}
      requested: {type: boolean}
      requested_by: {type: boolean}
      shows_reposts: {type: boolean}
    required: [blocking, followed_by, following, muted_until, muting, notifies, requested, requested_by, shows_reposts]
    type: object
  RemovedTweet:
    properties:
      id: {minLength: 1, type: string}
      text: {type: string}
    required: [id, text]
    type: object
  Reply:
    properties:
      author:
        oneOf:
        - {$ref: Author}
        - {type: 'null'}
      bookmarked: {type: boolean}
      content: {type: string}
      content_warning: {type: string}
      conversation_id:
        minLength: 1
        type: [string, 'null']
      created_at: {format: date-time, type: string}
      edited_at:
        format: date-time
        type: [string, 'null']
      entities: {$ref: Entities}
      entry_id: {minLength: 1, type: string}
      filtered:
        items: {minLength: 1, type: string}
        type: array
      id: {minLength: 1, type: string}
      imported: {type: boolean}
      language: {type: string}
      liked: {type: boolean}
      link_preview:
        oneOf:
        - {$ref: LinkPreview}
        - {type: 'null'}
      media:
        items: {$ref: Attachment}
        type: array
      more: {type: integer}
      muted: {type: boolean}
      num_likes: {type: integer}
      num_quotes: {type: integer}
      num_replies: {type: integer}
      num_reposts: {type: integer}
      parent_deleted: {type: boolean}
      parent_id:
        minLength: 1
        type: [string, 'null']
      parent_name:
        type: [string, 'null']
      parent_url:
        type: [string, 'null']
      parent_user_id:
        minLength: 1
        type: [string, 'null']
      pinned: {type: boolean}
      poll:
        oneOf:
        - {$ref: Poll}
        - {type: 'null'}
      quote_detached: {type: boolean}
      quote_of:
        minLength: 1
        type: [string, 'null']
      quote_policy: {minLength: 1, type: string}
      quoted:
        oneOf:
        - {$ref: Quoted}
        - {type: 'null'}
      recipient_ids:
        items: {minLength: 1, type: string}
        type: array
      recipients:
        items: {$ref: Author}
        type: array
      replies:
        items: {$ref: Reply}
        type: array
      reply_policy: {minLength: 1, type: string}
      reposted: {type: boolean}
      reposted_by:
        oneOf:
        - {$ref: Author}
        - {type: 'null'}
      sensitive: {type: boolean}
      uri: {minLength: 1, type: string}
      url: {minLength: 1, type: string}
      user_id: {minLength: 1, type: string}
      visibility: {$ref: VisibilityEnum}
    required: [author, content, content_warning, created_at, edited_at, entities, id, imported, language, link_preview, media, num_likes, num_quotes, num_replies, num_reposts, parent_deleted, parent_id,
      parent_name, parent_url, parent_user_id, poll, quote_detached, quote_of, quote_policy, reply_policy, sensitive, user_id, visibility]
    type: object
  ReplyPolicyEnum:
    enum: [everyone, followers, following, mentioned]
    type: string
  Report:
    properties:
      created_at: {format: date-time, type: string}
      forwarded: {type: boolean}
      id: {minLength: 1, type: string}
      reason: {minLength: 1, type: string}
      text: {type: string}
    required: [created_at, id, reason, text]
    type: object
  ReportAnswer:
    properties:
      report: {$ref: Report}
    required: [report]
    type: object
  ReportBody:
    additionalProperties: false
    anyOf:
    - required: [user_id]
    - required: [username]
    properties:
      forward: {type: boolean}
      reason: {$ref: ReasonEnum}
      text: {maxLength: 1000, type: string}
      tweet_ids:
        items: {minLength: 1, type: string}
        maxItems: 20
        type: array
      user_id: {minLength: 1, type: string}
      username: {maxLength: 324, minLength: 1, type: string}
    required: [reason]
    type: object
  ReportsAnswer:
    properties:
      next:
        minLength: 1
        type: [string, 'null']
      reports:
        items: {$ref: OwnReport}
        type: array
    required: [next, reports]
    type: object
  RepostAnswer:
    properties:
      message: {minLength: 1, type: string}
      repost_id:
        minLength: 1
        type: [string, 'null']
      tweet: {$ref: Tweet}
    required: [message, repost_id, tweet]
    type: object
  ResetBody:
    additionalProperties: false
    properties:
      code: {maxLength: 100, type: string}
      link: {minLength: 1, type: string}
      new_password: {maxLength: 128, minLength: 7, type: string, writeOnly: true}
      passkey: {maxLength: 30000, type: string}
    required: [link, new_password]
    type: object
  Result:
    properties:
      author:
        oneOf:
        - {$ref: Author}
        - {type: 'null'}
      bookmarked: {type: boolean}
      content:
        type: [string, 'null']
      content_warning:
        type: [string, 'null']
      conversation_id:
        minLength: 1
        type: [string, 'null']
      created_at:
        format: date-time
        type: [string, 'null']
      edited_at:
        format: date-time
        type: [string, 'null']
      entities:
        oneOf:
        - {$ref: Entities}
        - {type: 'null'}
      entry_id: {minLength: 1, type: string}
      filtered:
        items: {minLength: 1, type: string}
        type: array
      id: {minLength: 1, type: string}
      imported:
        type: [boolean, 'null']
      language:
        type: [string, 'null']
      liked: {type: boolean}
      link_preview:
        oneOf:
        - {$ref: LinkPreview}
        - {type: 'null'}
      media:
        items: {$ref: Attachment}
        type: [array, 'null']
      muted: {type: boolean}
      num_likes:
        type: [integer, 'null']
      num_quotes:
        type: [integer, 'null']
      num_replies:
        type: [integer, 'null']
      num_reposts:
        type: [integer, 'null']
      parent_deleted:
        type: [boolean, 'null']
      parent_id:
        minLength: 1
        type: [string, 'null']
      parent_name:
        type: [string, 'null']
      parent_url:
        type: [string, 'null']
      parent_user_id:
        minLength: 1
        type: [string, 'null']
      pinned: {type: boolean}
      poll:
        oneOf:
        - {$ref: Poll}
        - {type: 'null'}
      quote_detached:
        type: [boolean, 'null']
      quote_of:
        minLength: 1
        type: [string, 'null']
      quote_policy:
        minLength: 1
        type: [string, 'null']
      quoted:
        oneOf:
        - {$ref: Quoted}
        - {type: 'null'}
      recipient_ids:
        items: {minLength: 1, type: string}
        type: array
      recipients:
        items: {$ref: Author}
        type: array
      reply_policy:
        minLength: 1
        type: [string, 'null']
      reposted: {type: boolean}
      reposted_by:
        oneOf:
        - {$ref: Author}
        - {type: 'null'}
      score: {format: double, type: number}
      sensitive:
        type: [boolean, 'null']
      uri: {minLength: 1, type: string}
      url: {minLength: 1, type: string}
      user_id:
        minLength: 1
        type: [string, 'null']
      visibility:
        oneOf:
        - {$ref: VisibilityEnum}
        - {$ref: NullEnum}
    required: [author, content, content_warning, created_at, edited_at, entities, id, imported, language, link_preview, media, num_likes, num_quotes, num_replies, num_reposts, parent_deleted, parent_id,
      parent_name, parent_url, parent_user_id, poll, quote_detached, quote_of, quote_policy, reply_policy, score, sensitive, user_id, visibility]
    type: object
  ScheduleBody:
    additionalProperties: false
    properties:
      parts:
        items: {$ref: PartBody}
        maxItems: 25
        minItems: 1
        type: array
      recipient_ids:
        items: {minLength: 1, type: string}
        maxItems: 50
        minItems: 1
        type: array
      reply_to: {minLength: 1, type: string}
      scheduled_at: {minLength: 1, type: string}
      visibility:
        allOf:
        - {$ref: VisibilityEnum}
      widest_visibility:
        allOf:
        - {$ref: VisibilityEnum}
    required: [parts, scheduled_at]
    type: object
  ScheduledAnswer:
    properties:
      next:
        minLength: 1
        type: [string, 'null']
      scheduled:
        items: {$ref: Draft}
        type: array
    required: [next, scheduled]
    type: object
  Search:
    properties:
      count: {type: integer}
      limit: {type: integer}
      next:
        minLength: 1
        type: [string, 'null']
      offset: {type: integer}
      partial: {type: boolean}
      query: {minLength: 1, type: string}
      results:
        items: {$ref: Result}
        type: array
      total: {type: integer}
      unknown_operators:
        items: {minLength: 1, type: string}
        type: array
    required: [count, limit, next, offset, query, results, total]
    type: object
  SessionAnswer:
    properties:
      interventions:
        items: {$ref: Intervention}
        type: array
      password_links:
        items: {$ref: PasswordLink}
        type: array
      refresh: {minLength: 1, type: string}
      token: {minLength: 1, type: string}
      user: {$ref: User}
    required: [refresh, token, user]
    type: object
  SessionsAnswer:
    properties:
      next:
        minLength: 1
        type: [string, 'null']
      sessions:
        items: {$ref: ListedSession}
        type: array
    required: [next, sessions]
    type: object
  SiteAnswer:
    properties:
      accent: {minLength: 1, type: string}
      description: {minLength: 1, type: string}
      headline: {minLength: 1, type: string}
      images:
        additionalProperties: {minLength: 1, type: string}
        type: object
      is_demo: {type: boolean}
      is_invited: {type: boolean}
      members_only: {type: boolean}
      name: {minLength: 1, type: string}
      pages:
        additionalProperties: {minLength: 1, type: string}
        type: object
      pages_html:
        additionalProperties: {minLength: 1, type: string}
        type: object
      password_login: {type: boolean}
      registration: {$ref: RegistrationEnum}
      rules:
        items: {minLength: 1, type: string}
        type: array
      sends_email: {type: boolean}
      sso_name:
        minLength: 1
        type: [string, 'null']
      tweet_length: {type: integer}
    required: [accent, description, headline, images, is_demo, members_only, name, pages, pages_html, password_login, registration, rules, sends_email, sso_name, tweet_length]
    type: object
  Suggestion:
    properties:
      friends:
        items: {$ref: Author}
        type: array
      num_friends: {type: integer}
      user: {$ref: User}
    required: [friends, num_friends, user]
    type: object
  SuggestionsAnswer:
    properties:
      suggestions:
        items: {$ref: Suggestion}
        type: array
    required: [suggestions]
    type: object
  SuspendedAnswerBody:
    additionalProperties: false
    properties:
      text: {maxLength: 1000, minLength: 1, type: string}
      token: {minLength: 1, type: string}
    required: [text, token]
    type: object
  SuspendedPageBody:
    additionalProperties: false
    properties:
      cursor: {minLength: 1, type: string}
      token: {minLength: 1, type: string}
    required: [token]
    type: object
  SuspensionAnswer:
    properties:
      token: {minLength: 1, type: string}
    required: [token]
    type: object
  Tag:
    properties:
      following: {type: boolean}
      tag: {minLength: 1, type: string}
    required: [following, tag]
    type: object
  TagNamesAnswer:
    properties:
      names:
        items: {minLength: 1, type: string}
        type: array
    required: [names]
    type: object
  TagsAnswer:
    properties:
      tags:
        items: {$ref: FollowedTag}
        type: array
    required: [tags]
    type: object
  TakenBackAnswer:
    properties:
      message: {minLength: 1, type: string}
      tweet:
        oneOf:
        - {$ref: Tweet}
        - {type: 'null'}
    required: [message, tweet]
    type: object
  ThreadAnswer:
    properties:
      ancestors:
        items:
          oneOf:
          - {$ref: Tweet}
          - {type: 'null'}
        type: array
      ancestors_more: {type: boolean}
      may_quote:
        type: [boolean, 'null']
      may_reply:
        type: [boolean, 'null']
      more: {type: integer}
      next:
        minLength: 1
        type: [string, 'null']
      quote_refusal:
        minLength: 1
        type: [string, 'null']
      replies:
        items: {$ref: Reply}
        type: array
      reply_refusal:
        minLength: 1
        type: [string, 'null']
      tweet: {$ref: Tweet}
    required: [ancestors, ancestors_more, may_quote, may_reply, next, quote_refusal, replies, reply_refusal, tweet]
    type: object
  ThreadBody:
    additionalProperties: false
    properties:
      parts:
        items: {$ref: PartBody}
        maxItems: 25
        minItems: 1
        type: array
      recipient_ids:
        items: {minLength: 1, type: string}
        maxItems: 50
        minItems: 1
        type: array
      reply_to: {minLength: 1, type: string}
      visibility:
        allOf:
        - {$ref: VisibilityEnum}
    required: [parts]
    type: object
  TokensAnswer:
    properties:
      refresh: {minLength: 1, type: string}
      token: {minLength: 1, type: string}
    required: [refresh, token]
    type: object
  Trend:
    properties:
      name: {minLength: 1, type: string}
      num_authors: {type: integer}
      tag: {minLength: 1, type: string}
    required: [name, num_authors, tag]
    type: object
  TrendsAnswer:
    properties:
      trends:
        items: {$ref: Trend}
        type: array
    required: [trends]
    type: object
  Tweet:
    properties:
      author:
        oneOf:
        - {$ref: Author}
        - {type: 'null'}
      bookmarked: {type: boolean}
      content: {type: string}
      content_warning: {type: string}
      conversation_id:
        minLength: 1
        type: [string, 'null']
      created_at: {format: date-time, type: string}
      edited_at:
        format: date-time
        type: [string, 'null']
      entities: {$ref: Entities}
      entry_id: {minLength: 1, type: string}
      filtered:
        items: {minLength: 1, type: string}
        type: array
      id: {minLength: 1, type: string}
      imported: {type: boolean}
      language: {type: string}
      liked: {type: boolean}
      link_preview:
        oneOf:
        - {$ref: LinkPreview}
        - {type: 'null'}
      media:
        items: {$ref: Attachment}
        type: array
      muted: {type: boolean}
      num_likes: {type: integer}
      num_quotes: {type: integer}
      num_replies: {type: integer}
      num_reposts: {type: integer}
      parent_deleted: {type: boolean}
      parent_id:
        minLength: 1
        type: [string, 'null']
      parent_name:
        type: [string, 'null']
      parent_url:
        type: [string, 'null']
      parent_user_id:
        minLength: 1
        type: [string, 'null']
      pinned: {type: boolean}
      poll:
        oneOf:
        - {$ref: Poll}
        - {type: 'null'}
      quote_detached: {type: boolean}
      quote_of:
        minLength: 1
        type: [string, 'null']
      quote_policy: {minLength: 1, type: string}
      quoted:
        oneOf:
        - {$ref: Quoted}
        - {type: 'null'}
      recipient_ids:
        items: {minLength: 1, type: string}
        type: array
      recipients:
        items: {$ref: Author}
        type: array
      reply_policy: {minLength: 1, type: string}
      reposted: {type: boolean}
      reposted_by:
        oneOf:
        - {$ref: Author}
        - {type: 'null'}
      sensitive: {type: boolean}
      uri: {minLength: 1, type: string}
      url: {minLength: 1, type: string}
      user_id: {minLength: 1, type: string}
      visibility: {$ref: VisibilityEnum}
    required: [author, content, content_warning, created_at, edited_at, entities, id, imported, language, link_preview, media, num_likes, num_quotes, num_replies, num_reposts, parent_deleted, parent_id,
      parent_name, parent_url, parent_user_id, poll, quote_detached, quote_of, quote_policy, reply_policy, sensitive, user_id, visibility]
    type: object
  TweetAnswer:
    properties:
      message: {minLength: 1, type: string}
      tweet: {$ref: Tweet}
    required: [message, tweet]
    type: object
  TweetLookupAnswer:
    properties:
      tweets:
        items: {$ref: Tweet}
        type: array
    required: [tweets]
    type: object
  TweetsAnswer:
    properties:
      next:
        minLength: 1
        type: [string, 'null']
      previous: {minLength: 1, type: string}
      tweets:
        items: {$ref: Tweet}
        type: array
    required: [next, tweets]
    type: object
  UnreadAnswer:
    properties:
      unread: {type: integer}
    required: [unread]
    type: object
  UnreadChatsAnswer:
    properties:
      unread: {type: integer}
    required: [unread]
    type: object
  Upload:
    properties:
      alt: {type: string}
      blurhash: {type: string}
      duration:
        format: double
        type: [number, 'null']
      error:
        minLength: 1
        type: [string, 'null']
      focus:
        allOf:
        - {$ref: FocalPoint}
      height: {type: integer}
      id: {minLength: 1, type: string}
      kind: {minLength: 1, type: string}
      preview_url:
        minLength: 1
        type: [string, 'null']
      state: {$ref: UploadStateEnum}
      url:
        minLength: 1
        type: [string, 'null']
      width: {type: integer}
    required: [alt, blurhash, duration, error, focus, height, id, kind, preview_url, state, url, width]
    type: object
  UploadBody:
    additionalProperties: false
    properties:
      alt: {maxLength: 1500, type: string}
      crop: {maxLength: 100, type: string}
      file: {format: binary, minLength: 1, type: string}
      purpose:
        allOf:
        - {$ref: PurposeEnum}
    required: [file]
    type: object
  UploadStateEnum:
    enum: [processing, ready, failed]
    type: string
  Url:
    properties:
      end: {type: integer}
      start: {type: integer}
      url: {minLength: 1, type: string}
    required: [end, start, url]
    type: object
  User:
    properties:
      administrator: {type: boolean}
      avatar_url:
        minLength: 1
        type: [string, 'null']
      bio: {type: string}
      bot: {type: boolean}
      created_at: {format: date-time, type: string}
      display_name: {minLength: 1, type: string}
      email: {format: email, minLength: 1, type: string}
      federates:
        type: [boolean, 'null']
      fields:
        items: {$ref: ProfileField}
        type: array
      followed_by: {type: boolean}
      following: {type: boolean}
      header_url:
        minLength: 1
        type: [string, 'null']
      hides_follows: {type: boolean}
      hides_from_search: {type: boolean}
      id: {minLength: 1, type: string}
      last_tweeted_on:
        format: date
        type: [string, 'null']
      left: {type: boolean}
      location: {type: string}
      locked: {type: boolean}
      messages_from: {minLength: 1, type: string}
      moderator: {type: boolean}
      moved_to_id: {minLength: 1, type: string}
      num_followers: {type: integer}
      num_following: {type: integer}
      num_tweets: {type: integer}
      quote_policy: {minLength: 1, type: string}
      relation:
        allOf:
        - {$ref: Relation}
      renamed_at: {format: date-time, type: string}
      reply_policy: {minLength: 1, type: string}
      suspended: {type: boolean}
      url: {minLength: 1, type: string}
      username: {minLength: 1, type: string}
      website: {type: string}
    required: [avatar_url, bio, bot, created_at, display_name, fields, header_url, hides_follows, hides_from_search, id, last_tweeted_on, location, locked, num_followers, num_following, num_tweets, username,
      website]
    type: object
  UserAnswer:
    properties:
      user: {$ref: User}
    required: [user]
    type: object
  UserLookupAnswer:
    properties:
      former_usernames:
        additionalProperties: {minLength: 1, type: string}
        type: object
      users:
        items: {$ref: Author}
        type: array
    required: [users]
    type: object
  UsernameBody:
    additionalProperties: false
    properties:
      password: {maxLength: 512, minLength: 1, type: string, writeOnly: true}
      username: {maxLength: 30, minLength: 1, type: string}
    required: [username]
    type: object
  UsersAnswer:
    properties:
      next:
        minLength: 1
        type: [string, 'null']
      users:
        items: {$ref: User}
        type: array
    required: [next, users]
    type: object
  VerdictEnum:
    enum: [show, hold, drop]
    type: string
  Version:
    properties:
      content: {type: string}
      content_warning: {type: string}
      descriptions:
        items: {minLength: 1, type: string}
        type: array
      entities: {$ref: Entities}
      language: {type: string}
      media:
        items: {$ref: Attachment}
        type: array
      poll_options:
        items: {minLength: 1, type: string}
        type: array
      sensitive: {type: boolean}
      written_at: {format: date-time, type: string}
    required: [content, content_warning, descriptions, entities, language, media, poll_options, sensitive, written_at]
    type: object
  VersionsAnswer:
    properties:
      next:
        minLength: 1
        type: [string, 'null']
      versions:
        items: {$ref: Version}
        type: array
    required: [next, versions]
    type: object
  VisibilityEnum:
    enum: [public, unlisted, followers, mentioned]
    type: string
  VoteBody:
    additionalProperties: false
    properties:
      choices:
        items: {maximum: 9, minimum: 0, type: integer}
        maxItems: 10
        minItems: 1
        type: array
      round: {minimum: 0, type: integer}
      shows_voters: {type: boolean}
    required: [choices]
    type: object
  Voter:
    properties:
      administrator: {type: boolean}
      avatar_url:
        minLength: 1
        type: [string, 'null']
      bio: {type: string}
      bot: {type: boolean}
      choices:
        items: {type: integer}
        type: array
      created_at: {format: date-time, type: string}
      display_name: {minLength: 1, type: string}
      email: {format: email, minLength: 1, type: string}
      federates:
        type: [boolean, 'null']
      fields:
        items: {$ref: ProfileField}
        type: array
      followed_by: {type: boolean}
      following: {type: boolean}
      header_url:
        minLength: 1
        type: [string, 'null']
      hides_follows: {type: boolean}
      hides_from_search: {type: boolean}
      id: {minLength: 1, type: string}
      last_tweeted_on:
        format: date
        type: [string, 'null']
      left: {type: boolean}
      location: {type: string}
      locked: {type: boolean}
      messages_from: {minLength: 1, type: string}
      moderator: {type: boolean}
      moved_to_id: {minLength: 1, type: string}
      num_followers: {type: integer}
      num_following: {type: integer}
      num_tweets: {type: integer}
      quote_policy: {minLength: 1, type: string}
      relation:
        allOf:
        - {$ref: Relation}
      renamed_at: {format: date-time, type: string}
      reply_policy: {minLength: 1, type: string}
      suspended: {type: boolean}
      url: {minLength: 1, type: string}
      username: {minLength: 1, type: string}
      website: {type: string}
    required: [avatar_url, bio, bot, choices, created_at, display_name, fields, header_url, hides_follows, hides_from_search, id, last_tweeted_on, location, locked, num_followers, num_following, num_tweets,
      username, website]
    type: object
  VotersAnswer:
    properties:
      next:
        minLength: 1
        type: [string, 'null']
      users:
        items: {$ref: Voter}
        type: array
    required: [next, users]
    type: object
  WaitingAnswer:
    properties:
      appeals: {type: integer}
      applications: {type: integer}
      reports: {type: integer}
    required: [appeals, applications, reports]
    type: object
  WaitingNotifications:
    properties:
      notifications: {type: integer}
      requests: {type: integer}
    required: [notifications, requests]
    type: object
