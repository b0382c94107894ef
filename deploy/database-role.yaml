# Gives the site an ordinary role. docker-compose.yml and one-server/compose.yaml include this file.
#
# PostgreSQL's image makes POSTGRES_USER a superuser, and runs this script once for a new volume.
# For an older volume, `doctor` prints the command that runs it. The script is inline, because a
# mounted file would keep the clone's mode, which may lock PostgreSQL's user out.
configs:
  database-role:
    content: |
      \set ON_ERROR_STOP on
      SELECT NOT rolsuper AS is_done FROM pg_roles WHERE rolname = 'microblog' \gset
      \if :is_done
        \echo The role microblog is an ordinary role already.
        \quit
      \endif
      \set QUIET on
      \set password ''
      \getenv password POSTGRES_PASSWORD
      BEGIN;
      SET LOCAL client_min_messages = warning;

      -- The first role owns the system's catalogs for ever, so it becomes `postgres`, and the site
      -- gets a new role. A session cannot rename its own role.
      CREATE ROLE renamer SUPERUSER;
      SET SESSION AUTHORIZATION renamer;
      ALTER ROLE microblog RENAME TO postgres;
      SET SESSION AUTHORIZATION postgres;
      DROP ROLE renamer;
      ALTER ROLE postgres PASSWORD NULL;
      CREATE ROLE microblog LOGIN PASSWORD :'password';

      -- REASSIGN OWNED refuses the first role. Indexes and sequences follow their tables.
      ALTER DATABASE microblog OWNER TO microblog;
      SELECT format('ALTER TABLE %s OWNER TO microblog', oid::regclass) FROM pg_class
        WHERE relnamespace = 'public'::regnamespace AND relkind = 'r' \gexec
      SELECT format('ALTER FUNCTION %s OWNER TO microblog', oid::regprocedure) FROM pg_proc
        WHERE pronamespace = 'public'::regnamespace AND prokind = 'f' \gexec

      -- The image's rules trust every role on the socket. With these rules, only the user of the
      -- server's own process can log in as the superuser, which has no password.
      SELECT current_setting('hba_file') AS rules \gset
      COPY (VALUES
        ('local all postgres peer'),
        ('local all microblog trust'),
        ('host all all all scram-sha-256')
      ) TO :'rules';
      COMMIT;
      SELECT pg_reload_conf() \gset
      \echo The role microblog now owns its database and nothing more.
