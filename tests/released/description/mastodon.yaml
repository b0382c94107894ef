# Written by `python -m tests.released.make aeb40b4d`. Do not edit.
operations:
  DELETE /api/v1/announcements/{id}/reactions/{name}:
    authentication: ['write:favourites']
    responses:
      '200':
        form 1: {}
  DELETE /api/v1/conversations/{id}:
    authentication: ['write:conversations']
    responses:
      '200':
        form 1: {}
  DELETE /api/v1/domain_blocks:
    authentication: ['write:blocks']
    parameters:
      properties:
        domain: {}
    responses:
      '200':
        form 1: {}
  DELETE /api/v1/featured_tags/{id}:
    authentication: ['write:accounts']
    responses:
      '200':
        form 1: {}
  DELETE /api/v1/filters/{id}:
    authentication: ['write:filters']
    responses:
      '200':
        form 1: {}
  DELETE /api/v1/lists/{id}:
    authentication: ['write:lists']
    responses:
      '200':
        form 1: {}
  DELETE /api/v1/lists/{id}/accounts:
    authentication: ['write:lists']
    parameters:
      properties:
        account_ids:
          items: {type: integer}
          type: array
    responses:
      '200':
        form 1: {}
  DELETE /api/v1/profile/avatar:
    authentication: ['write:accounts']
    responses:
      '200':
        form 1: {$ref: CredentialAccount}
  DELETE /api/v1/profile/header:
    authentication: ['write:accounts']
    responses:
      '200':
        form 1: {$ref: CredentialAccount}
  DELETE /api/v1/push/subscription:
    authentication: [push]
    responses:
      '200':
        form 1: {}
  DELETE /api/v1/scheduled_statuses/{id}:
    authentication: ['write:statuses']
    responses:
      '200':
        form 1: {}
  DELETE /api/v1/statuses/{id}:
    authentication: ['write:statuses']
    parameters:
      properties:
        delete_media: {type: boolean}
    responses:
      '200':
        form 1: {$ref: Status}
  DELETE /api/v1/suggestions/{id}:
    authentication: ['write:accounts']
    responses:
      '200':
        form 1: {}
  DELETE /api/v2/filters/keywords/{id}:
    authentication: ['write:filters']
    responses:
      '200':
        form 1: {}
  DELETE /api/v2/filters/{id}:
    authentication: ['write:filters']
    responses:
      '200':
        form 1: {}
  GET /.well-known/nodeinfo:
    authentication: [none]
    responses:
      '200':
        form 1:
          additionalProperties:
            items:
              additionalProperties: {type: string}
              type: object
            type: array
          type: object
        sample:
          properties:
            links:
              items:
                properties:
                  href: {type: string}
                  rel: {type: string}
                type: object
              type: array
          type: object
  GET /.well-known/oauth-authorization-server:
    authentication: [none]
    responses:
      '200':
        form 1:
          additionalProperties:
            anyOf:
            - {type: string}
            - items: {type: string}
              type: array
          type: object
        sample:
          properties:
            app_registration_endpoint: {type: string}
            authorization_endpoint: {type: string}
            code_challenge_methods_supported:
              items: {type: string}
              type: array
            grant_types_supported:
              items: {type: string}
              type: array
            issuer: {type: string}
            response_modes_supported:
              items: {type: string}
              type: array
            response_types_supported:
              items: {type: string}
              type: array
            revocation_endpoint: {type: string}
            revocation_endpoint_auth_methods_supported:
              items: {type: string}
              type: array
            scopes_supported:
              items: {type: string}
              type: array
            token_endpoint: {type: string}
            token_endpoint_auth_methods_supported:
              items: {type: string}
              type: array
            userinfo_endpoint: {type: string}
          type: object
  GET /api/v1/accounts:
    authentication: ['read:accounts']
    parameters:
      properties:
        id:
          items: {type: integer}
          type: array
    responses:
      '200':
        form 1:
          items: {$ref: Account}
          type: array
  GET /api/v1/accounts/familiar_followers:
    authentication: ['read:follows']
    parameters:
      properties:
        id:
          items: {type: integer}
          type: array
    responses:
      '200':
        form 1:
          items: {$ref: FamiliarFollowers}
          type: array
  GET /api/v1/accounts/lookup:
    authentication: ['read:accounts']
    parameters:
      properties:
        acct: {}
      required: [acct]
    responses:
      '200':
        form 1: {$ref: Account}
  GET /api/v1/accounts/relationships:
    authentication: ['read:follows']
    parameters:
      properties:
        id:
          items: {type: integer}
          type: array
    responses:
      '200':
        form 1:
          items: {$ref: Relationship}
          type: array
  GET /api/v1/accounts/search:
    authentication: ['read:accounts']
    parameters:
      properties:
        following: {type: boolean}
        limit: {type: integer}
        offset: {type: integer}
        q: {}
        resolve: {type: boolean}
      required: [q]
    responses:
      '200':
        form 1:
          items: {$ref: Account}
          type: array
  GET /api/v1/accounts/verify_credentials:
    authentication: [profile]
    responses:
      '200':
        form 1: {$ref: CredentialAccount}
  GET /api/v1/accounts/{id}:
    authentication: ['read:accounts']
    responses:
      '200':
        form 1: {$ref: Account}
  GET /api/v1/accounts/{id}/endorsements:
    authentication: [none]
    responses:
      '200':
        form 1:
          items: {type: 'null'}
          type: array
  GET /api/v1/accounts/{id}/featured_tags:
    authentication: ['read:accounts']
    responses:
      '200':
        form 1:
          items: {$ref: FeaturedTag}
          type: array
  GET /api/v1/accounts/{id}/followers:
    authentication: ['read:accounts']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Account}
          type: array
  GET /api/v1/accounts/{id}/following:
    authentication: ['read:accounts']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Account}
          type: array
  GET /api/v1/accounts/{id}/lists:
    authentication: ['read:lists']
    responses:
      '200':
        form 1:
          items: {$ref: PeopleList}
          type: array
  GET /api/v1/accounts/{id}/statuses:
    authentication: ['read:statuses']
    parameters:
      properties:
        exclude_direct: {type: boolean}
        exclude_reblogs: {type: boolean}
        exclude_replies: {type: boolean}
        limit: {type: integer}
        max_id: {type: integer}
        min_id: {type: integer}
        only_media: {type: boolean}
        pinned: {type: boolean}
        since_id: {type: integer}
        tagged: {}
    responses:
      '200':
        form 1:
          items: {$ref: Status}
          type: array
  GET /api/v1/announcements:
    authentication: [any scope]
    responses:
      '200':
        form 1:
          items: {$ref: Announcement}
          type: array
  GET /api/v1/apps/verify_credentials:
    authentication: [any scope]
    responses:
      '200':
        form 1: {$ref: Application}
  GET /api/v1/blocks:
    authentication: ['read:blocks']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Account}
          type: array
  GET /api/v1/bookmarks:
    authentication: ['read:bookmarks']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
        min_id: {type: integer}
        since_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Status}
          type: array
  GET /api/v1/conversations:
    authentication: ['read:statuses']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
        min_id: {type: integer}
        since_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Conversation}
          type: array
  GET /api/v1/custom_emojis:
    authentication: [none]
    responses:
      '200':
        form 1:
          items: {type: 'null'}
          type: array
  GET /api/v1/directory:
    authentication: [none]
    parameters:
      properties:
        access_token: {}
        limit: {type: integer}
        offset: {type: integer}
        order: {}
    responses:
      '200':
        form 1:
          items: {$ref: Account}
          type: array
  GET /api/v1/domain_blocks:
    authentication: ['read:blocks']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {type: string}
          type: array
  GET /api/v1/endorsements:
    authentication: ['read:accounts']
    responses:
      '200':
        form 1:
          items: {type: 'null'}
          type: array
  GET /api/v1/favourites:
    authentication: ['read:favourites']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
        min_id: {type: integer}
        since_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Status}
          type: array
  GET /api/v1/featured_tags:
    authentication: ['read:accounts']
    responses:
      '200':
        form 1:
          items: {$ref: FeaturedTag}
          type: array
  GET /api/v1/featured_tags/suggestions:
    authentication: ['read:accounts']
    responses:
      '200':
        form 1:
          items: {$ref: Tag}
          type: array
  GET /api/v1/filters:
    authentication: ['read:filters']
    responses:
      '200':
        form 1:
          items: {$ref: FilterV1}
          type: array
  GET /api/v1/filters/{id}:
    authentication: ['read:filters']
    responses:
      '200':
        form 1: {$ref: FilterV1}
  GET /api/v1/follow_requests:
    authentication: ['read:follows']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Account}
          type: array
  GET /api/v1/followed_tags:
    authentication: ['read:follows']
    responses:
      '200':
        form 1:
          items: {$ref: Tag}
          type: array
  GET /api/v1/instance:
    authentication: [none]
    responses:
      '200':
        form 1: {$ref: InstanceV1}
        sample:
          properties:
            approval_required: {type: boolean}
            configuration:
              properties:
                accounts:
                  properties:
                    max_display_name_length: {type: integer}
                    max_featured_tags: {type: integer}
                    max_note_length: {type: integer}
                    max_pinned_statuses: {type: integer}
                    max_profile_fields: {type: integer}
                    profile_field_name_limit: {type: integer}
                    profile_field_value_limit: {type: integer}
                  type: object
                media_attachments:
                  properties:
                    description_limit: {type: integer}
                    image_matrix_limit: {type: integer}
                    image_size_limit: {type: integer}
                    supported_mime_types:
                      items: {type: string}
                      type: array
                    video_frame_rate_limit: {type: integer}
                    video_matrix_limit: {type: integer}
                    video_size_limit: {type: integer}
                  type: object
                polls:
                  properties:
                    max_characters_per_option: {type: integer}
                    max_expiration: {type: integer}
                    max_options: {type: integer}
                    min_expiration: {type: integer}
                  type: object
                statuses:
                  properties:
                    characters_reserved_per_url: {type: integer}
                    max_characters: {type: integer}
                    max_media_attachments: {type: integer}
                  type: object
              type: object
            contact_account: {}
            description: {type: string}
            email: {type: string}
            invites_enabled: {type: boolean}
            languages:
              items: {type: string}
              type: array
            max_toot_chars: {type: integer}
            registrations: {type: boolean}
            rules: {type: array}
            short_description: {type: string}
            stats:
              properties:
                domain_count: {type: integer}
                status_count: {type: integer}
                user_count: {type: integer}
              type: object
            thumbnail: {type: string}
            title: {type: string}
            uri: {type: string}
            urls:
              properties:
                streaming_api: {type: string}
              type: object
            version: {type: string}
          type: object
  GET /api/v1/instance/extended_description:
    authentication: [none]
    responses:
      '200':
        form 1: {$ref: ExtendedDescription}
        sample:
          properties:
            content: {type: string}
            updated_at: {type: string}
          type: object
  GET /api/v1/instance/languages:
    authentication: [none]
    responses:
      '200':
        form 1:
          items: {$ref: Language}
          type: array
  GET /api/v1/instance/peers:
    authentication: [none]
    responses:
      '200':
        form 1:
          items: {type: 'null'}
          type: array
  GET /api/v1/instance/privacy_policy:
    authentication: [none]
    responses:
      '200':
        form 1: {$ref: ExtendedDescription}
        sample:
          properties:
            content: {type: string}
            updated_at: {type: string}
          type: object
  GET /api/v1/instance/rules:
    authentication: [none]
    responses:
      '200':
        form 1:
          items: {$ref: Rule}
          type: array
  GET /api/v1/instance/translation_languages:
    authentication: [none]
    responses:
      '200':
        form 1:
          additionalProperties:
            items: {type: string}
            type: array
          type: object
        sample:
          properties: {}
          type: object
  GET /api/v1/lists:
    authentication: ['read:lists']
    responses:
      '200':
        form 1:
          items: {$ref: PeopleList}
          type: array
  GET /api/v1/lists/{id}:
    authentication: ['read:lists']
    responses:
      '200':
        form 1: {$ref: PeopleList}
  GET /api/v1/lists/{id}/accounts:
    authentication: ['read:lists']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Account}
          type: array
  GET /api/v1/markers:
    authentication: ['read:statuses']
    parameters:
      properties:
        timeline: {type: array}
    responses:
      '200':
        form 1: {$ref: Markers}
  GET /api/v1/media/{id}:
    authentication: ['write:media']
    responses:
      '200':
        form 1: {$ref: MediaAttachment}
  GET /api/v1/mutes:
    authentication: ['read:mutes']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: MutedAccount}
          type: array
  GET /api/v1/notifications:
    authentication: ['read:notifications']
    parameters:
      properties:
        account_id: {type: integer}
        exclude_types: {type: array}
        include_filtered: {type: boolean}
        limit: {type: integer}
        max_id: {type: integer}
        min_id: {type: integer}
        since_id: {type: integer}
        types: {type: array}
    responses:
      '200':
        form 1:
          items: {$ref: Notification}
          type: array
  GET /api/v1/notifications/policy:
    authentication: ['read:notifications']
    responses:
      '200':
        form 1: {$ref: NotificationPolicyV1}
  GET /api/v1/notifications/requests:
    authentication: ['read:notifications']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
        min_id: {type: integer}
        since_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: NotificationRequest}
          type: array
  GET /api/v1/notifications/requests/merged:
    authentication: ['read:notifications']
    responses:
      '200':
        form 1: {$ref: Merged}
  GET /api/v1/notifications/requests/{id}:
    authentication: ['read:notifications']
    responses:
      '200':
        form 1: {$ref: NotificationRequest}
  GET /api/v1/notifications/unread_count:
    authentication: ['read:notifications']
    parameters:
      properties:
        account_id: {type: integer}
        exclude_types: {type: array}
        include_filtered: {type: boolean}
        limit: {type: integer}
        types: {type: array}
    responses:
      '200':
        form 1: {$ref: Count}
  GET /api/v1/notifications/{id}:
    authentication: ['read:notifications']
    responses:
      '200':
        form 1: {$ref: Notification}
  GET /api/v1/polls/{id}:
    authentication: ['read:statuses']
    responses:
      '200':
        form 1: {$ref: Poll}
  GET /api/v1/preferences:
    authentication: ['read:accounts']
    responses:
      '200':
        form 1: {$ref: Preferences}
  GET /api/v1/push/subscription:
    authentication: [push]
    responses:
      '200':
        form 1: {$ref: WebPushSubscription}
  GET /api/v1/scheduled_statuses:
    authentication: ['read:statuses']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: ScheduledStatus}
          type: array
  GET /api/v1/scheduled_statuses/{id}:
    authentication: ['read:statuses']
    responses:
      '200':
        form 1: {$ref: ScheduledStatus}
  GET /api/v1/statuses:
    authentication: ['read:statuses']
    parameters:
      properties:
        id:
          items: {type: integer}
          type: array
    responses:
      '200':
        form 1:
          items: {$ref: Status}
          type: array
  GET /api/v1/statuses/{id}:
    authentication: ['read:statuses']
    responses:
      '200':
        form 1: {$ref: Status}
  GET /api/v1/statuses/{id}/context:
    authentication: ['read:statuses']
    responses:
      '200':
        form 1: {$ref: Context}
  GET /api/v1/statuses/{id}/favourited_by:
    authentication: ['read:accounts']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Account}
          type: array
  GET /api/v1/statuses/{id}/history:
    authentication: ['read:statuses']
    responses:
      '200':
        form 1:
          items: {$ref: StatusEdit}
          type: array
  GET /api/v1/statuses/{id}/quotes:
    authentication: ['read:statuses']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
        min_id: {type: integer}
        since_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Status}
          type: array
  GET /api/v1/statuses/{id}/reblogged_by:
    authentication: ['read:accounts']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Account}
          type: array
  GET /api/v1/statuses/{id}/source:
    authentication: ['read:statuses']
    responses:
      '200':
        form 1: {$ref: StatusSource}
  GET /api/v1/streaming:
    authentication: [any scope]
    parameters:
      properties:
        access_token: {}
        list: {type: integer}
        only_media: {type: boolean}
        stream:
          enum: [user, 'user:notification', direct, list, hashtag, 'hashtag:local', public, 'public:media', 'public:local', 'public:local:media', 'public:remote', 'public:remote:media']
        tag: {}
        type:
          enum: [subscribe, unsubscribe]
    responses: {}
  GET /api/v1/streaming/health:
    authentication: [none]
    responses: {}
  GET /api/v1/streaming/{name}:
    authentication: [any scope]
    parameters:
      properties:
        access_token: {}
        list: {type: integer}
        only_media: {type: boolean}
        stream:
          enum: [user, 'user:notification', direct, list, hashtag, 'hashtag:local', public, 'public:media', 'public:local', 'public:local:media', 'public:remote', 'public:remote:media']
        tag: {}
        type:
          enum: [subscribe, unsubscribe]
    responses: {}
  GET /api/v1/suggestions:
    authentication: ['read:accounts']
    parameters:
      properties:
        limit: {type: integer}
        offset: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Account}
          type: array
  GET /api/v1/tags/{name}:
    authentication: [any scope]
    responses:
      '200':
        form 1: {$ref: Tag}
  GET /api/v1/timelines/home:
    authentication: ['read:statuses']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
        min_id: {type: integer}
        since_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Status}
          type: array
  GET /api/v1/timelines/list/{id}:
    authentication: ['read:lists']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
        min_id: {type: integer}
        since_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Status}
          type: array
  GET /api/v1/timelines/public:
    authentication: ['read:statuses']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
        min_id: {type: integer}
        only_media: {type: boolean}
        remote: {type: boolean}
        since_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Status}
          type: array
  GET /api/v1/timelines/tag/{name}:
    authentication: ['read:statuses']
    parameters:
      properties:
        all: {type: array}
        any: {type: array}
        limit: {type: integer}
        local: {type: boolean}
        max_id: {type: integer}
        min_id: {type: integer}
        none: {type: array}
        only_media: {type: boolean}
        remote: {type: boolean}
        since_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Status}
          type: array
  GET /api/v1/trends:
    authentication: [any scope]
    parameters:
      properties:
        limit: {type: integer}
        offset: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Tag}
          type: array
  GET /api/v1/trends/links:
    authentication: [none]
    responses:
      '200':
        form 1:
          items: {type: 'null'}
          type: array
  GET /api/v1/trends/statuses:
    authentication: [none]
    parameters:
      properties:
        access_token: {}
        limit: {type: integer}
        offset: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Status}
          type: array
  GET /api/v1/trends/tags:
    authentication: [any scope]
    parameters:
      properties:
        limit: {type: integer}
        offset: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Tag}
          type: array
  GET /api/v2/filters:
    authentication: ['read:filters']
    responses:
      '200':
        form 1:
          items: {$ref: Filter}
          type: array
  GET /api/v2/filters/keywords/{id}:
    authentication: ['read:filters']
    responses:
      '200':
        form 1: {$ref: Keyword}
  GET /api/v2/filters/{id}:
    authentication: ['read:filters']
    responses:
      '200':
        form 1: {$ref: Filter}
  GET /api/v2/filters/{id}/keywords:
    authentication: ['read:filters']
    responses:
      '200':
        form 1:
          items: {$ref: Keyword}
          type: array
  GET /api/v2/filters/{id}/statuses:
    authentication: ['read:filters']
    responses:
      '200':
        form 1:
          items: {type: 'null'}
          type: array
  GET /api/v2/instance:
    authentication: [none]
    responses:
      '200':
        form 1: {$ref: Instance}
        sample:
          properties:
            api_versions:
              properties:
                mastodon: {type: integer}
              type: object
            configuration:
              properties:
                accounts:
                  properties:
                    max_display_name_length: {type: integer}
                    max_featured_tags: {type: integer}
                    max_note_length: {type: integer}
                    max_pinned_statuses: {type: integer}
                    max_profile_fields: {type: integer}
                    profile_field_name_limit: {type: integer}
                    profile_field_value_limit: {type: integer}
                  type: object
                limited_federation: {type: boolean}
                media_attachments:
                  properties:
                    description_limit: {type: integer}
                    image_matrix_limit: {type: integer}
                    image_size_limit: {type: integer}
                    supported_mime_types:
                      items: {type: string}
                      type: array
                    video_frame_rate_limit: {type: integer}
                    video_matrix_limit: {type: integer}
                    video_size_limit: {type: integer}
                  type: object
                polls:
                  properties:
                    max_characters_per_option: {type: integer}
                    max_expiration: {type: integer}
                    max_options: {type: integer}
                    min_expiration: {type: integer}
                  type: object
                statuses:
                  properties:
                    characters_reserved_per_url: {type: integer}
                    max_characters: {type: integer}
                    max_media_attachments: {type: integer}
                  type: object
                timelines_access:
                  properties:
                    hashtag_feeds:
                      properties:
                        local: {type: string}
                        remote: {type: string}
                      type: object
                    live_feeds:
                      properties:
                        local: {type: string}
                        remote: {type: string}
                      type: object
                    trending_link_feeds:
                      properties:
                        local: {type: string}
                        remote: {type: string}
                      type: object
                  type: object
                translation:
                  properties:
                    enabled: {type: boolean}
                  type: object
                urls:
                  properties:
                    about: {type: string}
                    privacy_policy: {type: string}
                    status: {}
                    streaming: {type: string}
                    terms_of_service: {}
                  type: object
                vapid:
                  properties:
                    public_key: {type: string}
                  type: object
              type: object
            contact:
              properties:
                account: {}
                email: {type: string}
              type: object
            description: {type: string}
            domain: {type: string}
            icon: {type: array}
            languages:
              items: {type: string}
              type: array
            registrations:
              properties:
                approval_required: {type: boolean}
                enabled: {type: boolean}
                message: {}
                min_age: {}
                reason_required: {type: boolean}
                url: {}
              type: object
            rules: {type: array}
            source_url: {type: string}
            thumbnail:
              properties:
                url: {type: string}
              type: object
            title: {type: string}
            usage:
              properties:
                users:
                  properties:
                    active_month: {type: integer}
                  type: object
              type: object
            version: {type: string}
          type: object
  GET /api/v2/notifications:
    authentication: ['read:notifications']
    parameters:
      properties:
        account_id: {type: integer}
        exclude_types: {type: array}
        grouped_types: {type: array}
        include_filtered: {type: boolean}
        limit: {type: integer}
        max_id: {type: integer}
        min_id: {type: integer}
        since_id: {type: integer}
        types: {type: array}
    responses:
      '200':
        form 1: {$ref: GroupedNotifications}
  GET /api/v2/notifications/policy:
    authentication: ['read:notifications']
    responses:
      '200':
        form 1: {$ref: NotificationPolicy}
  GET /api/v2/notifications/unread_count:
    authentication: ['read:notifications']
    parameters:
      properties:
        account_id: {type: integer}
        exclude_types: {type: array}
        grouped_types: {type: array}
        include_filtered: {type: boolean}
        limit: {type: integer}
        types: {type: array}
    responses:
      '200':
        form 1: {$ref: Count}
  GET /api/v2/notifications/{key}:
    authentication: ['read:notifications']
    responses:
      '200':
        form 1: {$ref: GroupedNotifications}
  GET /api/v2/notifications/{key}/accounts:
    authentication: ['read:notifications']
    parameters:
      properties:
        limit: {type: integer}
        max_id: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Account}
          type: array
  GET /api/v2/search:
    authentication: ['read:search']
    parameters:
      properties:
        account_id: {type: integer}
        following: {type: boolean}
        limit: {type: integer}
        offset: {type: integer}
        q: {}
        resolve: {type: boolean}
        type:
          enum: [accounts, hashtags, statuses]
      required: [q]
    responses:
      '200':
        form 1: {$ref: Results}
  GET /api/v2/suggestions:
    authentication: ['read:accounts']
    parameters:
      properties:
        limit: {type: integer}
        offset: {type: integer}
    responses:
      '200':
        form 1:
          items: {$ref: Suggestion}
          type: array
  GET /nodeinfo/2.0:
    authentication: [none]
    responses:
      '200':
        form 1: {$ref: NodeInfo}
        sample:
          properties:
            metadata:
              properties:
                nodeName: {type: string}
                upstream:
                  properties:
                    name: {type: string}
                    version: {type: string}
                  type: object
              type: object
            openRegistrations: {type: boolean}
            protocols: {type: array}
            services:
              properties:
                inbound: {type: array}
                outbound: {type: array}
              type: object
            software:
              properties:
                name: {type: string}
                version: {type: string}
              type: object
            usage:
              properties:
                localPosts: {type: integer}
                users:
                  properties:
                    total: {type: integer}
                  type: object
              type: object
            version: {type: string}
          type: object
  GET /oauth/authorize:
    authentication: [none]
    responses: {}
  GET /oauth/userinfo:
    authentication: [profile]
    responses:
      '200':
        form 1: {$ref: UserInfo}
  PATCH /api/v1/accounts/update_credentials:
    authentication: ['write:accounts']
    parameters:
      properties:
        avatar: {format: binary}
        bot: {type: boolean}
        discoverable: {type: boolean}
        display_name: {}
        fields_attributes[][name]: {}
        fields_attributes[][value]: {}
        header: {format: binary}
        hide_collections: {type: boolean}
        indexable: {type: boolean}
        locked: {type: boolean}
        note: {}
        source[language]: {}
        source[privacy]:
          enum: [direct, private, public, unlisted]
        source[quote_policy]:
          enum: [followers, nobody, public]
        source[sensitive]: {type: boolean}
    responses:
      '200':
        form 1: {$ref: CredentialAccount}
  PATCH /api/v1/notifications/policy:
    authentication: ['write:notifications']
    parameters:
      properties:
        filter_new_accounts: {type: boolean}
        filter_not_followers: {type: boolean}
        filter_not_following: {type: boolean}
        filter_private_mentions: {type: boolean}
    responses:
      '200':
        form 1: {$ref: NotificationPolicyV1}
  PATCH /api/v2/notifications/policy:
    authentication: ['write:notifications']
    parameters:
      properties:
        for_Limited_accounts:
          enum: [accept, drop, filter]
        for_bots:
          enum: [accept, drop, filter]
        for_limited_accounts:
          enum: [accept, drop, filter]
        for_new_accounts:
          enum: [accept, drop, filter]
        for_not_followers:
          enum: [accept, drop, filter]
        for_not_following:
          enum: [accept, drop, filter]
        for_private_mentions:
          enum: [accept, drop, filter]
    responses:
      '200':
        form 1: {$ref: NotificationPolicy}
  POST /api/v1/accounts:
    authentication: ['write:accounts']
    parameters:
      properties:
        agreement: {type: boolean}
        email: {}
        password: {}
        username: {}
      required: [email, password, username]
    responses:
      '200':
        form 1: {$ref: Token}
        form 2: {$ref: RefusedRegistration}
  POST /api/v1/accounts/{id}/block:
    authentication: ['write:blocks']
    responses:
      '200':
        form 1: {$ref: Relationship}
  POST /api/v1/accounts/{id}/endorse:
    authentication: ['write:accounts']
    responses:
      '200':
        form 1: {}
  POST /api/v1/accounts/{id}/follow:
    authentication: ['write:follows']
    parameters:
      properties:
        notify: {type: boolean}
        reblogs: {type: boolean}
    responses:
      '200':
        form 1: {$ref: Relationship}
  POST /api/v1/accounts/{id}/mute:
    authentication: ['write:mutes']
    parameters:
      properties:
        duration: {type: integer}
        notifications: {type: boolean}
    responses:
      '200':
        form 1: {$ref: Relationship}
  POST /api/v1/accounts/{id}/note:
    authentication: ['write:accounts']
    parameters:
      properties:
        comment: {}
    responses:
      '200':
        form 1: {$ref: Relationship}
  POST /api/v1/accounts/{id}/pin:
    authentication: ['write:accounts']
    responses:
      '200':
        form 1: {}
  POST /api/v1/accounts/{id}/remove_from_followers:
    authentication: ['write:follows']
    responses:
      '200':
        form 1: {$ref: Relationship}
  POST /api/v1/accounts/{id}/unblock:
    authentication: ['write:blocks']
    responses:
      '200':
        form 1: {$ref: Relationship}
  POST /api/v1/accounts/{id}/unendorse:
    authentication: ['write:accounts']
    responses:
      '200':
        form 1: {$ref: Relationship}
  POST /api/v1/accounts/{id}/unfollow:
    authentication: ['write:follows']
    responses:
      '200':
        form 1: {$ref: Relationship}
  POST /api/v1/accounts/{id}/unmute:
    authentication: ['write:mutes']
    responses:
      '200':
        form 1: {$ref: Relationship}
  POST /api/v1/accounts/{id}/unpin:
    authentication: ['write:accounts']
    responses:
      '200':
        form 1: {$ref: Relationship}
  POST /api/v1/announcements/{id}/dismiss:
    authentication: ['write:accounts']
    responses:
      '200':
        form 1: {}
  POST /api/v1/apps:
    authentication: [none]
    parameters:
      properties:
        client_name: {}
        redirect_uris: {type: array}
        scopes: {type: array}
        website: {}
      required: [client_name]
    responses:
      '200':
        form 1: {$ref: Registration}
  POST /api/v1/conversations/{id}/read:
    authentication: ['write:conversations']
    responses:
      '200':
        form 1: {$ref: Conversation}
  POST /api/v1/conversations/{id}/unread:
    authentication: ['write:conversations']
    responses:
      '200':
        form 1: {$ref: Conversation}
  POST /api/v1/domain_blocks:
    authentication: ['write:blocks']
    parameters:
      properties:
        domain: {}
    responses:
      '200':
        form 1: {}
  POST /api/v1/featured_tags:
    authentication: ['write:accounts']
    parameters:
      properties:
        name: {}
      required: [name]
    responses:
      '200':
        form 1: {$ref: FeaturedTag}
  POST /api/v1/filters:
    authentication: ['write:filters']
    parameters:
      properties:
        context: {type: array}
        expires_in: {type: integer}
        irreversible: {type: boolean}
        phrase: {}
        whole_word: {type: boolean}
    responses:
      '200':
        form 1: {$ref: FilterV1}
  POST /api/v1/follow_requests/{id}/authorize:
    authentication: ['write:follows']
    responses:
      '200':
        form 1: {$ref: Relationship}
  POST /api/v1/follow_requests/{id}/reject:
    authentication: ['write:follows']
    responses:
      '200':
        form 1: {$ref: Relationship}
  POST /api/v1/lists:
    authentication: ['write:lists']
    parameters:
      properties:
        exclusive: {type: boolean}
        title: {}
      required: [title]
    responses:
      '200':
        form 1: {$ref: PeopleList}
  POST /api/v1/lists/{id}/accounts:
    authentication: ['write:lists']
    parameters:
      properties:
        account_ids:
          items: {type: integer}
          type: array
    responses:
      '200':
        form 1: {}
  POST /api/v1/markers:
    authentication: ['write:statuses']
    parameters:
      properties:
        home[last_read_id]: {type: integer}
        notifications[last_read_id]: {type: integer}
    responses:
      '200':
        form 1: {$ref: Markers}
  POST /api/v1/media:
    authentication: ['write:media']
    parameters:
      properties:
        description: {}
        file: {format: binary}
        focus: {}
    responses:
      '200':
        form 1: {$ref: MediaAttachment}
  POST /api/v1/notifications/clear:
    authentication: ['write:notifications']
    responses:
      '200':
        form 1: {}
  POST /api/v1/notifications/requests/accept:
    authentication: ['write:notifications']
    parameters:
      properties:
        id:
          items: {type: integer}
          type: array
    responses:
      '200':
        form 1: {}
  POST /api/v1/notifications/requests/dismiss:
    authentication: ['write:notifications']
    parameters:
      properties:
        id:
          items: {type: integer}
          type: array
    responses:
      '200':
        form 1: {}
  POST /api/v1/notifications/requests/{id}/accept:
    authentication: ['write:notifications']
    responses:
      '200':
        form 1: {}
  POST /api/v1/notifications/requests/{id}/dismiss:
    authentication: ['write:notifications']
    responses:
      '200':
        form 1: {}
  POST /api/v1/notifications/{id}/dismiss:
    authentication: ['write:notifications']
    responses:
      '200':
        form 1: {}
  POST /api/v1/polls/{id}/votes:
    authentication: ['write:statuses']
    parameters:
      properties:
        choices:
          items: {type: integer}
          type: array
    responses:
      '200':
        form 1: {$ref: Poll}
  POST /api/v1/push/subscription:
    authentication: [push]
    parameters:
      properties:
        data[alerts][favourite]: {type: boolean}
        data[alerts][follow]: {type: boolean}
        data[alerts][follow_request]: {type: boolean}
        data[alerts][mention]: {type: boolean}
        data[alerts][poll]: {type: boolean}
        data[alerts][quote]: {type: boolean}
        data[alerts][reblog]: {type: boolean}
        data[alerts][status]: {type: boolean}
        data[alerts][update]: {type: boolean}
        data[policy]:
          enum: [all, followed, follower, none]
        policy:
          enum: [all, followed, follower, none]
        subscription[endpoint]: {}
        subscription[keys][auth]: {}
        subscription[keys][p256dh]: {}
        subscription[standard]: {type: boolean}
      required: ['subscription[endpoint]', 'subscription[keys][auth]', 'subscription[keys][p256dh]']
    responses:
      '200':
        form 1: {$ref: WebPushSubscription}
  POST /api/v1/reports:
    authentication: ['write:reports']
    parameters:
      properties:
        account_id: {type: integer}
        category: {}
        comment: {}
        forward: {type: boolean}
        rule_ids:
          items: {type: integer}
          type: array
        status_ids:
          items: {type: integer}
          type: array
    responses:
      '200':
        form 1: {$ref: Report}
  POST /api/v1/statuses:
    authentication: ['write:statuses']
    parameters:
      properties:
        allowed_mentions:
          items: {type: integer}
          type: array
        in_reply_to_id: {type: integer}
        language: {}
        media_ids:
          items: {type: integer}
          type: array
        poll[expires_in]: {type: integer}
        poll[hide_totals]: {type: boolean}
        poll[multiple]: {type: boolean}
        poll[options]: {type: array}
        quote_approval_policy: {}
        quoted_status_id: {type: integer}
        scheduled_at: {}
        sensitive: {type: boolean}
        spoiler_text: {}
        status: {}
        visibility:
          enum: [direct, private, public, unlisted]
    responses:
      '200':
        form 1: {$ref: Status}
        form 2: {$ref: ScheduledStatus}
  POST /api/v1/statuses/{id}/bookmark:
    authentication: ['write:bookmarks']
    responses:
      '200':
        form 1: {$ref: Status}
  POST /api/v1/statuses/{id}/favourite:
    authentication: ['write:favourites']
    responses:
      '200':
        form 1: {$ref: Status}
  POST /api/v1/statuses/{id}/mute:
    authentication: ['write:mutes']
    responses:
      '200':
        form 1: {$ref: Status}
  POST /api/v1/statuses/{id}/pin:
    authentication: ['write:accounts']
    responses:
      '200':
        form 1: {$ref: Status}
  POST /api/v1/statuses/{id}/quotes/{quote_id}/revoke:
    authentication: ['write:statuses']
    responses:
      '200':
        form 1: {$ref: Status}
  POST /api/v1/statuses/{id}/reblog:
    authentication: ['write:statuses']
    parameters:
      properties:
        visibility:
          enum: [direct, private, public, unlisted]
    responses:
      '200':
        form 1: {$ref: Status}
  POST /api/v1/statuses/{id}/unbookmark:
    authentication: ['write:bookmarks']
    responses:
      '200':
        form 1: {$ref: Status}
  POST /api/v1/statuses/{id}/unfavourite:
    authentication: ['write:favourites']
    responses:
      '200':
        form 1: {$ref: Status}
  POST /api/v1/statuses/{id}/unmute:
    authentication: ['write:mutes']
    responses:
      '200':
        form 1: {$ref: Status}
  POST /api/v1/statuses/{id}/unpin:
    authentication: ['write:accounts']
    responses:
      '200':
        form 1: {$ref: Status}
  POST /api/v1/statuses/{id}/unreblog:
    authentication: ['write:statuses']
    responses:
      '200':
        form 1: {$ref: Status}
  POST /api/v1/tags/{name}/feature:
    authentication: ['write:accounts']
    responses:
      '200':
        form 1: {$ref: Tag}
  POST /api/v1/tags/{name}/follow:
    authentication: ['write:follows']
    responses:
      '200':
        form 1: {$ref: Tag}
  POST /api/v1/tags/{name}/unfeature:
    authentication: ['write:accounts']
    responses:
      '200':
        form 1: {$ref: Tag}
  POST /api/v1/tags/{name}/unfollow:
    authentication: ['write:follows']
    responses:
      '200':
        form 1: {$ref: Tag}
  POST /api/v2/filters:
    authentication: ['write:filters']
    parameters:
      properties:
        context: {type: array}
        expires_in: {type: integer}
        filter_action:
          enum: [blur, hide, warn]
        keywords_attributes[][_destroy]: {type: boolean}
        keywords_attributes[][id]: {type: integer}
        keywords_attributes[][keyword]: {}
        keywords_attributes[][whole_word]: {type: boolean}
        title: {}
    responses:
      '200':
        form 1: {$ref: Filter}
  POST /api/v2/filters/{id}/keywords:
    authentication: ['write:filters']
    parameters:
      properties:
        keyword: {}
        whole_word: {type: boolean}
      required: [keyword]
    responses:
      '200':
        form 1: {$ref: Keyword}
  POST /api/v2/filters/{id}/statuses:
    authentication: ['write:filters']
    responses:
      '200':
        form 1: {}
  POST /api/v2/media:
    authentication: ['write:media']
    parameters:
      properties:
        description: {}
        file: {format: binary}
        focus: {}
    responses:
      '200':
        form 1: {$ref: MediaAttachment}
  POST /api/v2/notifications/clear:
    authentication: ['write:notifications']
    responses:
      '200':
        form 1: {}
  POST /api/v2/notifications/{key}/dismiss:
    authentication: ['write:notifications']
    responses:
      '200':
        form 1: {}
  POST /oauth/revoke:
    authentication: [none]
    parameters:
      properties:
        token: {}
      required: [token]
    responses:
      '200':
        form 1: {}
  POST /oauth/token:
    authentication: [none]
    parameters:
      properties:
        client_id: {}
        client_secret: {}
        code: {}
        code_verifier: {}
        grant_type: {}
        password: {}
        redirect_uri: {}
        scope: {}
        username: {}
    responses:
      '200':
        form 1: {$ref: Token}
        form 2: {$ref: OAuthError}
  POST /oauth/userinfo:
    authentication: [profile]
    responses:
      '200':
        form 1: {$ref: UserInfo}
  PUT /api/v1/announcements/{id}/reactions/{name}:
    authentication: ['write:favourites']
    responses:
      '200':
        form 1: {}
  PUT /api/v1/filters/{id}:
    authentication: ['write:filters']
    parameters:
      properties:
        context: {type: array}
        expires_in: {type: integer}
        irreversible: {type: boolean}
        phrase: {}
        whole_word: {type: boolean}
    responses:
      '200':
        form 1: {$ref: FilterV1}
  PUT /api/v1/lists/{id}:
    authentication: ['write:lists']
    parameters:
      properties:
        exclusive: {type: boolean}
        title: {}
    responses:
      '200':
        form 1: {$ref: PeopleList}
  PUT /api/v1/media/{id}:
    authentication: ['write:media']
    parameters:
      properties:
        description: {}
        focus: {}
    responses:
      '200':
        form 1: {$ref: MediaAttachment}
  PUT /api/v1/notifications/policy:
    authentication: ['write:notifications']
    parameters:
      properties:
        filter_new_accounts: {type: boolean}
        filter_not_followers: {type: boolean}
        filter_not_following: {type: boolean}
        filter_private_mentions: {type: boolean}
    responses:
      '200':
        form 1: {$ref: NotificationPolicyV1}
  PUT /api/v1/push/subscription:
    authentication: [push]
    parameters:
      properties:
        data[alerts][favourite]: {type: boolean}
        data[alerts][follow]: {type: boolean}
        data[alerts][follow_request]: {type: boolean}
        data[alerts][mention]: {type: boolean}
        data[alerts][poll]: {type: boolean}
        data[alerts][quote]: {type: boolean}
        data[alerts][reblog]: {type: boolean}
        data[alerts][status]: {type: boolean}
        data[alerts][update]: {type: boolean}
        data[policy]:
          enum: [all, followed, follower, none]
        policy:
          enum: [all, followed, follower, none]
    responses:
      '200':
        form 1: {$ref: WebPushSubscription}
  PUT /api/v1/scheduled_statuses/{id}:
    authentication: ['write:statuses']
    parameters:
      properties:
        scheduled_at: {}
      required: [scheduled_at]
    responses:
      '200':
        form 1: {$ref: ScheduledStatus}
  PUT /api/v1/statuses/{id}:
    authentication: ['write:statuses']
    parameters:
      properties:
        language: {}
        media_attributes[][description]: {}
        media_attributes[][focus]: {}
        media_attributes[][id]: {type: integer}
        media_ids:
          items: {type: integer}
          type: array
        poll[expires_in]: {type: integer}
        poll[hide_totals]: {type: boolean}
        poll[multiple]: {type: boolean}
        poll[options]: {type: array}
        quote_approval_policy: {}
        sensitive: {type: boolean}
        spoiler_text: {}
        status: {}
    responses:
      '200':
        form 1: {$ref: Status}
  PUT /api/v1/statuses/{id}/interaction_policy:
    authentication: ['write:statuses']
    parameters:
      properties:
        quote_approval_policy: {}
    responses:
      '200':
        form 1: {$ref: Status}
  PUT /api/v2/filters/keywords/{id}:
    authentication: ['write:filters']
    parameters:
      properties:
        keyword: {}
        whole_word: {type: boolean}
    responses:
      '200':
        form 1: {$ref: Keyword}
  PUT /api/v2/filters/{id}:
    authentication: ['write:filters']
    parameters:
      properties:
        context: {type: array}
        expires_in: {type: integer}
        filter_action:
          enum: [blur, hide, warn]
        keywords_attributes[][_destroy]: {type: boolean}
        keywords_attributes[][id]: {type: integer}
        keywords_attributes[][keyword]: {}
        keywords_attributes[][whole_word]: {type: boolean}
        title: {}
    responses:
      '200':
        form 1: {$ref: Filter}
  PUT /api/v2/notifications/policy:
    authentication: ['write:notifications']
    parameters:
      properties:
        for_Limited_accounts:
          enum: [accept, drop, filter]
        for_bots:
          enum: [accept, drop, filter]
        for_limited_accounts:
          enum: [accept, drop, filter]
        for_new_accounts:
          enum: [accept, drop, filter]
        for_not_followers:
          enum: [accept, drop, filter]
        for_not_following:
          enum: [accept, drop, filter]
        for_private_mentions:
          enum: [accept, drop, filter]
    responses:
      '200':
        form 1: {$ref: NotificationPolicy}
schemas:
  Account:
    properties:
      acct: {type: string}
      avatar: {type: string}
      avatar_static: {type: string}
      bot: {type: boolean}
      created_at: {type: string}
      discoverable:
        anyOf:
        - {type: boolean}
        - {type: 'null'}
      display_name: {type: string}
      emojis:
        items: {type: 'null'}
        type: array
      fields:
        items: {$ref: Field}
        type: array
      followers_count: {type: integer}
      following_count: {type: integer}
      group: {type: boolean}
      header: {type: string}
      header_static: {type: string}
      hide_collections: {type: boolean}
      id: {type: string}
      indexable: {type: boolean}
      last_status_at:
        anyOf:
        - {type: string}
        - {type: 'null'}
      locked: {type: boolean}
      moved: {$ref: BareAccount}
      noindex: {type: boolean}
      note: {type: string}
      roles:
        items: {type: 'null'}
        type: array
      statuses_count: {type: integer}
      uri: {type: string}
      url: {type: string}
      username: {type: string}
    required: [acct, avatar, avatar_static, bot, created_at, discoverable, display_name, emojis, fields, followers_count, following_count, group, header, header_static, hide_collections, id, indexable,
      last_status_at, locked, noindex, note, roles, statuses_count, uri, url, username]
    type: object
  Announcement:
    properties:
      all_day: {type: boolean}
      content: {type: string}
      emojis:
        items: {type: 'null'}
        type: array
      ends_at:
        anyOf:
        - {type: string}
        - {type: 'null'}
      id: {type: string}
      mentions:
        items: {type: 'null'}
        type: array
      published_at: {type: string}
      reactions:
        items: {type: 'null'}
        type: array
      read: {type: boolean}
      starts_at: {type: string}
      statuses:
        items: {type: 'null'}
        type: array
      tags:
        items: {type: 'null'}
        type: array
      updated_at: {type: string}
    required: [all_day, content, emojis, ends_at, id, mentions, published_at, reactions, read, starts_at, statuses, tags, updated_at]
    type: object
  Application:
    properties:
      id: {type: string}
      name: {type: string}
      redirect_uri: {type: string}
      redirect_uris:
        items: {type: string}
        type: array
      scopes:
        items: {type: string}
        type: array
      vapid_key: {type: string}
      website:
        anyOf:
        - {type: string}
        - {type: 'null'}
    required: [id, name, redirect_uri, redirect_uris, scopes, vapid_key, website]
    type: object
  BareAccount:
    properties:
      acct: {type: string}
      avatar: {type: string}
      avatar_static: {type: string}
      bot: {type: boolean}
      created_at: {type: string}
      discoverable:
        anyOf:
        - {type: boolean}
        - {type: 'null'}
      display_name: {type: string}
      emojis:
        items: {type: 'null'}
        type: array
      fields:
        items: {$ref: Field}
        type: array
      followers_count: {type: integer}
      following_count: {type: integer}
      group: {type: boolean}
      header: {type: string}
      header_static: {type: string}
      hide_collections: {type: boolean}
      id: {type: string}
      indexable: {type: boolean}
      last_status_at:
        anyOf:
        - {type: string}
        - {type: 'null'}
      locked: {type: boolean}
      noindex: {type: boolean}
      note: {type: string}
      roles:
        items: {type: 'null'}
        type: array
      statuses_count: {type: integer}
      uri: {type: string}
      url: {type: string}
      username: {type: string}
    required: [acct, avatar, avatar_static, bot, created_at, discoverable, display_name, emojis, fields, followers_count, following_count, group, header, header_static, hide_collections, id, indexable,
      last_status_at, locked, noindex, note, roles, statuses_count, uri, url, username]
    type: object
  Configuration:
    properties:
      accounts:
        additionalProperties: {type: integer}
        type: object
      limited_federation: {type: boolean}
      media_attachments:
        additionalProperties:
          anyOf:
          - {type: integer}
          - items: {type: string}
            type: array
        type: object
      polls:
        additionalProperties: {type: integer}
        type: object
      statuses:
        additionalProperties: {type: integer}
        type: object
      timelines_access:
        additionalProperties:
          additionalProperties:
            enum: [public, authenticated, disabled]
          type: object
        type: object
      translation:
        additionalProperties: {type: boolean}
        type: object
      urls:
        additionalProperties:
          anyOf:
          - {type: string}
          - {type: 'null'}
        type: object
      vapid:
        additionalProperties: {type: string}
        type: object
    required: [accounts, limited_federation, media_attachments, polls, statuses, timelines_access, translation, urls, vapid]
    type: object
  Contact:
    properties:
      account: {type: 'null'}
      email: {type: string}
    required: [account, email]
    type: object
  Context:
    properties:
      ancestors:
        items: {$ref: Status}
        type: array
      descendants:
        items: {$ref: Status}
        type: array
    required: [ancestors, descendants]
    type: object
  Conversation:
    properties:
      accounts:
        items: {$ref: Account}
        type: array
      id: {type: string}
      last_status:
        anyOf:
        - {$ref: Status}
        - {type: 'null'}
      unread: {type: boolean}
    required: [accounts, id, last_status, unread]
    type: object
  Count:
    properties:
      count: {type: integer}
    required: [count]
    type: object
  CredentialAccount:
    properties:
      acct: {type: string}
      avatar: {type: string}
      avatar_static: {type: string}
      bot: {type: boolean}
      created_at: {type: string}
      discoverable:
        anyOf:
        - {type: boolean}
        - {type: 'null'}
      display_name: {type: string}
      emojis:
        items: {type: 'null'}
        type: array
      fields:
        items: {$ref: Field}
        type: array
      followers_count: {type: integer}
      following_count: {type: integer}
      group: {type: boolean}
      header: {type: string}
      header_static: {type: string}
      hide_collections: {type: boolean}
      id: {type: string}
      indexable: {type: boolean}
      last_status_at:
        anyOf:
        - {type: string}
        - {type: 'null'}
      locked: {type: boolean}
      moved: {$ref: BareAccount}
      noindex: {type: boolean}
      note: {type: string}
      role: {$ref: Role}
      roles:
        items: {type: 'null'}
        type: array
      source: {$ref: Source}
      statuses_count: {type: integer}
      uri: {type: string}
      url: {type: string}
      username: {type: string}
    required: [acct, avatar, avatar_static, bot, created_at, discoverable, display_name, emojis, fields, followers_count, following_count, group, header, header_static, hide_collections, id, indexable,
      last_status_at, locked, noindex, note, role, roles, source, statuses_count, uri, url, username]
    type: object
  EditedPoll:
    properties:
      options:
        items:
          additionalProperties: {type: string}
          type: object
        type: array
    required: [options]
    type: object
  ExtendedDescription:
    properties:
      content: {type: string}
      updated_at: {type: string}
    required: [content, updated_at]
    type: object
  FamiliarFollowers:
    properties:
      accounts:
        items: {type: 'null'}
        type: array
      id: {type: string}
    required: [accounts, id]
    type: object
  FeaturedTag:
    properties:
      id: {type: string}
      last_status_at:
        anyOf:
        - {type: string}
        - {type: 'null'}
      name: {type: string}
      statuses_count: {type: string}
      url: {type: string}
    required: [id, last_status_at, name, statuses_count, url]
    type: object
  Field:
    properties:
      name: {type: string}
      value: {type: string}
      verified_at: {type: 'null'}
    required: [name, value, verified_at]
    type: object
  Filter:
    properties:
      context:
        items: {type: string}
        type: array
      expires_at:
        anyOf:
        - {type: string}
        - {type: 'null'}
      filter_action:
        enum: [warn, hide]
      id: {type: string}
      keywords:
        items: {$ref: Keyword}
        type: array
      statuses:
        items: {type: 'null'}
        type: array
      title: {type: string}
    required: [context, expires_at, filter_action, id, keywords, statuses, title]
    type: object
  FilterResult:
    properties:
      filter: {$ref: Filter}
      keyword_matches:
        items: {type: string}
        type: array
      status_matches:
        items: {type: 'null'}
        type: array
    required: [filter, keyword_matches, status_matches]
    type: object
  FilterV1:
    properties:
      context:
        items: {type: string}
        type: array
      expires_at:
        anyOf:
        - {type: string}
        - {type: 'null'}
      id: {type: string}
      irreversible: {type: boolean}
      phrase: {type: string}
      whole_word: {type: boolean}
    required: [context, expires_at, id, irreversible, phrase, whole_word]
    type: object
  Focus:
    properties:
      x: {type: number}
      y: {type: number}
    required: [x, y]
    type: object
  GroupedNotifications:
    properties:
      accounts:
        items: {$ref: Account}
        type: array
      notification_groups:
        items: {$ref: NotificationGroup}
        type: array
      statuses:
        items: {$ref: Status}
        type: array
    required: [accounts, notification_groups, statuses]
    type: object
  Icon:
    properties:
      size: {type: string}
      src: {type: string}
    required: [size, src]
    type: object
  Instance:
    properties:
      api_versions:
        additionalProperties: {type: integer}
        type: object
      configuration: {$ref: Configuration}
      contact: {$ref: Contact}
      description: {type: string}
      domain: {type: string}
      icon:
        items: {$ref: Icon}
        type: array
      languages:
        items: {type: string}
        type: array
      registrations: {$ref: Registrations}
      rules:
        items: {$ref: Rule}
        type: array
      source_url: {type: string}
      thumbnail:
        additionalProperties: {type: string}
        type: object
      title: {type: string}
      usage:
        additionalProperties:
          additionalProperties: {type: integer}
          type: object
        type: object
      version: {type: string}
    required: [api_versions, configuration, contact, description, domain, icon, languages, registrations, rules, source_url, thumbnail, title, usage, version]
    type: object
  InstanceV1:
    properties:
      approval_required: {type: boolean}
      configuration: {$ref: Limits}
      contact_account: {type: 'null'}
      description: {type: string}
      email: {type: string}
      invites_enabled: {type: boolean}
      languages:
        items: {type: string}
        type: array
      max_toot_chars: {type: integer}
      registrations: {type: boolean}
      rules:
        items: {$ref: Rule}
        type: array
      short_description: {type: string}
      stats:
        additionalProperties: {type: integer}
        type: object
      thumbnail: {type: string}
      title: {type: string}
      uri: {type: string}
      urls:
        additionalProperties: {type: string}
        type: object
      version: {type: string}
    required: [approval_required, configuration, contact_account, description, email, invites_enabled, languages, max_toot_chars, registrations, rules, short_description, stats, thumbnail, title, uri, urls,
      version]
    type: object
  Keyword:
    properties:
      id: {type: string}
      keyword: {type: string}
      whole_word: {type: boolean}
    required: [id, keyword, whole_word]
    type: object
  Language:
    properties:
      code: {type: string}
      name: {type: string}
    required: [code, name]
    type: object
  Limits:
    properties:
      accounts:
        additionalProperties: {type: integer}
        type: object
      media_attachments:
        additionalProperties:
          anyOf:
          - {type: integer}
          - items: {type: string}
            type: array
        type: object
      polls:
        additionalProperties: {type: integer}
        type: object
      statuses:
        additionalProperties: {type: integer}
        type: object
    required: [accounts, media_attachments, polls, statuses]
    type: object
  Marker:
    properties:
      last_read_id: {type: string}
      updated_at: {type: string}
      version: {type: integer}
    required: [last_read_id, updated_at, version]
    type: object
  Markers:
    properties:
      home: {$ref: Marker}
      notifications: {$ref: Marker}
    required: []
    type: object
  MediaAttachment:
    properties:
      blurhash:
        anyOf:
        - {type: string}
        - {type: 'null'}
      description:
        anyOf:
        - {type: string}
        - {type: 'null'}
      id: {type: string}
      meta: {$ref: Meta}
      preview_remote_url: {type: 'null'}
      preview_url:
        anyOf:
        - {type: string}
        - {type: 'null'}
      remote_url: {type: 'null'}
      text_url: {type: 'null'}
      type:
        enum: [image, gifv, video]
      url:
        anyOf:
        - {type: string}
        - {type: 'null'}
    required: [blurhash, description, id, meta, preview_remote_url, preview_url, remote_url, text_url, type, url]
    type: object
  Mention:
    properties:
      acct: {type: string}
      id: {type: string}
      url: {type: string}
      username: {type: string}
    required: [acct, id, url, username]
    type: object
  Merged:
    properties:
      merged: {type: boolean}
    required: [merged]
    type: object
  Meta:
    properties:
      focus: {$ref: Focus}
      original: {$ref: Size}
      small: {$ref: Size}
    required: [focus, original, small]
    type: object
  MutedAccount:
    properties:
      acct: {type: string}
      avatar: {type: string}
      avatar_static: {type: string}
      bot: {type: boolean}
      created_at: {type: string}
      discoverable:
        anyOf:
        - {type: boolean}
        - {type: 'null'}
      display_name: {type: string}
      emojis:
        items: {type: 'null'}
        type: array
      fields:
        items: {$ref: Field}
        type: array
      followers_count: {type: integer}
      following_count: {type: integer}
      group: {type: boolean}
      header: {type: string}
      header_static: {type: string}
      hide_collections: {type: boolean}
      id: {type: string}
      indexable: {type: boolean}
      last_status_at:
        anyOf:
        - {type: string}
        - {type: 'null'}
      locked: {type: boolean}
      moved: {$ref: BareAccount}
      mute_expires_at:
        anyOf:
        - {type: string}
        - {type: 'null'}
      noindex: {type: boolean}
      note: {type: string}
      roles:
        items: {type: 'null'}
        type: array
      statuses_count: {type: integer}
      uri: {type: string}
      url: {type: string}
      username: {type: string}
    required: [acct, avatar, avatar_static, bot, created_at, discoverable, display_name, emojis, fields, followers_count, following_count, group, header, header_static, hide_collections, id, indexable,
      last_status_at, locked, mute_expires_at, noindex, note, roles, statuses_count, uri, url, username]
    type: object
  NodeInfo:
    properties:
      metadata:
        additionalProperties:
          anyOf:
          - {type: string}
          - additionalProperties: {type: string}
            type: object
        type: object
      openRegistrations: {type: boolean}
      protocols:
        items: {type: string}
        type: array
      services:
        additionalProperties:
          items: {type: 'null'}
          type: array
        type: object
      software:
        additionalProperties: {type: string}
        type: object
      usage:
        additionalProperties:
          anyOf:
          - {type: integer}
          - additionalProperties: {type: integer}
            type: object
        type: object
      version: {type: string}
    required: [metadata, openRegistrations, protocols, services, software, usage, version]
    type: object
  Notification:
    properties:
      account: {$ref: Account}
      created_at: {type: string}
      filtered: {type: boolean}
      group_key: {type: string}
      id: {type: string}
      status: {$ref: Status}
      type: {type: string}
    required: [account, created_at, group_key, id, type]
    type: object
  NotificationGroup:
    properties:
      group_key: {type: string}
      latest_page_notification_at: {type: string}
      most_recent_notification_id: {type: integer}
      notifications_count: {type: integer}
      page_max_id: {type: string}
      page_min_id: {type: string}
      sample_account_ids:
        items: {type: string}
        type: array
      status_id: {type: string}
      type: {type: string}
    required: [group_key, latest_page_notification_at, most_recent_notification_id, notifications_count, page_max_id, page_min_id, sample_account_ids, type]
    type: object
  NotificationPolicy:
    properties:
      for_limited_accounts: {type: string}
      for_new_accounts: {type: string}
      for_not_followers: {type: string}
      for_not_following: {type: string}
      for_private_mentions: {type: string}
      summary: {$ref: PolicySummary}
    required: [for_limited_accounts, for_new_accounts, for_not_followers, for_not_following, for_private_mentions, summary]
    type: object
  NotificationPolicyV1:
    properties:
      filter_new_accounts: {type: boolean}
      filter_not_followers: {type: boolean}
      filter_not_following: {type: boolean}
      filter_private_mentions: {type: boolean}
      summary: {$ref: PolicySummary}
    required: [filter_new_accounts, filter_not_followers, filter_not_following, filter_private_mentions, summary]
    type: object
  NotificationRequest:
    properties:
      account: {$ref: Account}
      created_at: {type: string}
      id: {type: string}
      last_status:
        anyOf:
        - {$ref: Status}
        - {type: 'null'}
      notifications_count: {type: string}
      updated_at: {type: string}
    required: [account, created_at, id, last_status, notifications_count, updated_at]
    type: object
  OAuthError:
    properties:
      error: {type: string}
      error_description: {type: string}
    required: []
    type: object
  PeopleList:
    properties:
      exclusive: {type: boolean}
      id: {type: string}
      replies_policy:
        enum: [followed]
      title: {type: string}
    required: [exclusive, id, replies_policy, title]
    type: object
  PolicySummary:
    properties:
      pending_notifications_count: {type: integer}
      pending_requests_count: {type: integer}
    required: [pending_notifications_count, pending_requests_count]
    type: object
  Poll:
    properties:
      emojis:
        items: {type: 'null'}
        type: array
      expired: {type: boolean}
      expires_at:
        anyOf:
        - {type: string}
        - {type: 'null'}
      id: {type: string}
      multiple: {type: boolean}
      options:
        items: {$ref: PollOption}
        type: array
      own_votes:
        items: {type: integer}
        type: array
      voted: {type: boolean}
      voters_count: {type: integer}
      votes_count: {type: integer}
    required: [emojis, expired, expires_at, id, multiple, options, voters_count, votes_count]
    type: object
  PollOption:
    properties:
      title: {type: string}
      votes_count:
        anyOf:
        - {type: integer}
        - {type: 'null'}
    required: [title, votes_count]
    type: object
  PollParams:
    properties:
      expires_in: {type: integer}
      hide_totals: {type: boolean}
      multiple: {type: boolean}
      options:
        items: {type: string}
        type: array
    required: [expires_in, hide_totals, multiple, options]
    type: object
  Preferences:
    properties:
      posting:default:language:
        anyOf:
        - {type: string}
        - {type: 'null'}
      posting:default:quote_policy: {type: string}
      posting:default:sensitive: {type: boolean}
      posting:default:visibility:
        enum: [public, unlisted, private, direct]
      reading:autoplay:gifs: {type: boolean}
      reading:expand:media: {type: string}
      reading:expand:spoilers: {type: boolean}
    required: ['posting:default:language', 'posting:default:quote_policy', 'posting:default:sensitive', 'posting:default:visibility', 'reading:autoplay:gifs', 'reading:expand:media', 'reading:expand:spoilers']
    type: object
  PreviewCard:
    properties:
      author_name: {type: string}
      author_url: {type: string}
      authors:
        items: {type: 'null'}
        type: array
      blurhash:
        anyOf:
        - {type: string}
        - {type: 'null'}
      description: {type: string}
      embed_url: {type: string}
      height: {type: integer}
      html: {type: string}
      image:
        anyOf:
        - {type: string}
        - {type: 'null'}
      image_description: {type: string}
      language: {type: 'null'}
      provider_name: {type: string}
      provider_url: {type: string}
      published_at: {type: 'null'}
      title: {type: string}
      type:
        enum: [link]
      url: {type: string}
      width: {type: integer}
    required: [author_name, author_url, authors, blurhash, description, embed_url, height, html, image, image_description, language, provider_name, provider_url, published_at, title, type, url, width]
    type: object
  Problem:
    properties:
      description: {type: string}
      error: {type: string}
    required: [description, error]
    type: object
  Quote:
    properties:
      quoted_status:
        anyOf:
        - {$ref: Status}
        - {type: 'null'}
      quoted_status_id: {type: string}
      state:
        enum: [accepted, deleted, revoked]
    required: [state]
    type: object
  QuoteApproval:
    properties:
      automatic:
        items: {type: string}
        type: array
      current_user:
        enum: [automatic, denied, unknown]
      manual:
        items: {type: 'null'}
        type: array
    required: [automatic, current_user, manual]
    type: object
  RefusedRegistration:
    properties:
      details:
        additionalProperties:
          items: {$ref: Problem}
          type: array
        type: object
      error: {type: string}
    required: [details, error]
    type: object
  Registration:
    properties:
      client_id: {type: string}
      client_secret: {type: string}
      client_secret_expires_at: {type: integer}
      id: {type: string}
      name: {type: string}
      redirect_uri: {type: string}
      redirect_uris:
        items: {type: string}
        type: array
      scopes:
        items: {type: string}
        type: array
      vapid_key: {type: string}
      website:
        anyOf:
        - {type: string}
        - {type: 'null'}
    required: [client_id, client_secret, client_secret_expires_at, id, name, redirect_uri, redirect_uris, scopes, vapid_key, website]
    type: object
  Registrations:
    properties:
      approval_required: {type: boolean}
      enabled: {type: boolean}
      message: {type: 'null'}
      min_age: {type: 'null'}
      reason_required: {type: boolean}
      url:
        anyOf:
        - {type: string}
        - {type: 'null'}
    required: [approval_required, enabled, message, min_age, reason_required, url]
    type: object
  Relationship:
    properties:
      blocked_by: {type: boolean}
      blocking: {type: boolean}
      domain_blocking: {type: boolean}
      endorsed: {type: boolean}
      followed_by: {type: boolean}
      following: {type: boolean}
      id: {type: string}
      languages: {type: 'null'}
      muting: {type: boolean}
      muting_expires_at:
        anyOf:
        - {type: string}
        - {type: 'null'}
      muting_notifications: {type: boolean}
      note: {type: string}
      notifying: {type: boolean}
      requested: {type: boolean}
      requested_by: {type: boolean}
      showing_reblogs: {type: boolean}
    required: [blocked_by, blocking, domain_blocking, endorsed, followed_by, following, id, languages, muting, muting_expires_at, muting_notifications, note, notifying, requested, requested_by, showing_reblogs]
    type: object
  Report:
    properties:
      action_taken: {type: boolean}
      action_taken_at: {type: 'null'}
      category: {type: string}
      comment: {type: string}
      created_at: {type: string}
      forwarded: {type: boolean}
      id: {type: string}
      rule_ids:
        items: {type: 'null'}
        type: array
      status_ids:
        items: {type: string}
        type: array
      target_account: {$ref: Account}
    required: [action_taken, action_taken_at, category, comment, created_at, forwarded, id, rule_ids, status_ids, target_account]
    type: object
  Results:
    properties:
      accounts:
        items: {$ref: Account}
        type: array
      hashtags:
        items: {$ref: Tag}
        type: array
      statuses:
        items: {$ref: Status}
        type: array
    required: [accounts, hashtags, statuses]
    type: object
  Role:
    properties:
      color: {type: string}
      highlighted: {type: boolean}
      id: {type: string}
      name: {type: string}
      permissions: {type: string}
    required: [color, highlighted, id, name, permissions]
    type: object
  Rule:
    properties:
      hint: {type: string}
      id: {type: string}
      text: {type: string}
    required: [hint, id, text]
    type: object
  ScheduledStatus:
    properties:
      id: {type: string}
      media_attachments:
        items: {$ref: MediaAttachment}
        type: array
      params: {$ref: StatusParams}
      scheduled_at: {type: string}
    required: [id, media_attachments, params, scheduled_at]
    type: object
  Size:
    properties:
      aspect: {type: number}
      duration: {type: number}
      height: {type: integer}
      size: {type: string}
      width: {type: integer}
    required: [aspect, height, size, width]
    type: object
  Source:
    properties:
      attribution_domains:
        items: {type: 'null'}
        type: array
      discoverable: {type: boolean}
      fields:
        items: {$ref: Field}
        type: array
      follow_requests_count: {type: integer}
      hide_collections: {type: boolean}
      indexable: {type: boolean}
      language:
        anyOf:
        - {type: string}
        - {type: 'null'}
      note: {type: string}
      privacy:
        enum: [public, unlisted, private, direct]
      quote_policy: {type: string}
      sensitive: {type: boolean}
    required: [attribution_domains, discoverable, fields, follow_requests_count, hide_collections, indexable, language, note, privacy, quote_policy, sensitive]
    type: object
  Status:
    properties:
      account: {$ref: Account}
      application: {type: 'null'}
      bookmarked: {type: boolean}
      card:
        anyOf:
        - {$ref: PreviewCard}
        - {type: 'null'}
      content: {type: string}
      created_at: {type: string}
      edited_at:
        anyOf:
        - {type: string}
        - {type: 'null'}
      emojis:
        items: {type: 'null'}
        type: array
      favourited: {type: boolean}
      favourites_count: {type: integer}
      filtered:
        items: {$ref: FilterResult}
        type: array
      id: {type: string}
      in_reply_to_account_id:
        anyOf:
        - {type: string}
        - {type: 'null'}
      in_reply_to_id:
        anyOf:
        - {type: string}
        - {type: 'null'}
      language:
        anyOf:
        - {type: string}
        - {type: 'null'}
      media_attachments:
        items: {$ref: MediaAttachment}
        type: array
      mentions:
        items: {$ref: Mention}
        type: array
      muted: {type: boolean}
      pinned: {type: boolean}
      poll:
        anyOf:
        - {$ref: Poll}
        - {type: 'null'}
      quote:
        anyOf:
        - {$ref: Quote}
        - {type: 'null'}
      quote_approval: {$ref: QuoteApproval}
      quotes_count: {type: integer}
      reblog:
        anyOf:
        - {$ref: Status}
        - {type: 'null'}
      reblogged: {type: boolean}
      reblogs_count: {type: integer}
      replies_count: {type: integer}
      sensitive: {type: boolean}
      spoiler_text: {type: string}
      tags:
        items: {$ref: StatusTag}
        type: array
      text: {type: string}
      uri: {type: string}
      url: {type: string}
      visibility:
        enum: [public, unlisted, private, direct]
    required: [account, application, card, content, created_at, edited_at, emojis, favourites_count, filtered, id, in_reply_to_account_id, in_reply_to_id, language, media_attachments, mentions, poll, quote,
      quote_approval, quotes_count, reblog, reblogs_count, replies_count, sensitive, spoiler_text, tags, uri, url, visibility]
    type: object
  StatusEdit:
    properties:
      account: {$ref: Account}
      content: {type: string}
      created_at: {type: string}
      emojis:
        items: {type: 'null'}
        type: array
      media_attachments:
        items: {$ref: MediaAttachment}
        type: array
      poll:
        anyOf:
        - {$ref: EditedPoll}
        - {type: 'null'}
      sensitive: {type: boolean}
      spoiler_text: {type: string}
    required: [account, content, created_at, emojis, media_attachments, poll, sensitive, spoiler_text]
    type: object
  StatusParams:
    properties:
      idempotency: {type: 'null'}
      in_reply_to_id:
        anyOf:
        - {type: string}
        - {type: 'null'}
      language:
        anyOf:
        - {type: string}
        - {type: 'null'}
      media_ids:
        items: {type: string}
        type: array
      poll:
        anyOf:
        - {$ref: PollParams}
        - {type: 'null'}
      quote_approval_policy:
        anyOf:
        - {type: string}
        - {type: 'null'}
      quoted_status_id:
        anyOf:
        - {type: string}
        - {type: 'null'}
      scheduled_at: {type: 'null'}
      sensitive: {type: boolean}
      spoiler_text: {type: string}
      text: {type: string}
      visibility:
        enum: [public, unlisted, private, direct]
    required: [idempotency, in_reply_to_id, language, media_ids, poll, quote_approval_policy, quoted_status_id, scheduled_at, sensitive, spoiler_text, text, visibility]
    type: object
  StatusSource:
    properties:
      id: {type: string}
      spoiler_text: {type: string}
      text: {type: string}
    required: [id, spoiler_text, text]
    type: object
  StatusTag:
    properties:
      name: {type: string}
      url: {type: string}
    required: [name, url]
    type: object
  Suggestion:
    properties:
      account: {$ref: Account}
      source: {type: string}
      sources:
        items: {type: string}
        type: array
    required: [account, source, sources]
    type: object
  Tag:
    properties:
      featuring: {type: boolean}
      following: {type: boolean}
      history:
        items: {$ref: TagHistory}
        type: array
      id: {type: string}
      name: {type: string}
      url: {type: string}
    required: [history, id, name, url]
    type: object
  TagHistory:
    properties:
      accounts: {type: string}
      day: {type: string}
      uses: {type: string}
    required: [accounts, day, uses]
    type: object
  Token:
    properties:
      access_token: {type: string}
      created_at: {type: integer}
      scope: {type: string}
      token_type: {type: string}
    required: [access_token, created_at, scope, token_type]
    type: object
  UserInfo:
    properties:
      iss: {type: string}
      name: {type: string}
      picture: {type: string}
      preferred_username: {type: string}
      profile: {type: string}
      sub: {type: string}
    required: [iss, name, picture, preferred_username, profile, sub]
    type: object
  WebPushSubscription:
    properties:
      alerts:
        additionalProperties: {type: boolean}
        type: object
      endpoint: {type: string}
      id: {type: integer}
      policy: {type: string}
      server_key: {type: string}
      standard: {type: boolean}
    required: [alerts, endpoint, id, policy, server_key, standard]
    type: object
