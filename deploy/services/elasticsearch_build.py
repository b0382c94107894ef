"""Builds Elasticsearch from the jars in Maven Central, because Debian has no package of it."""

import shutil
from tempfile import TemporaryDirectory

from deploy.services import programs
from deploy.services.install_log import run
from deploy.services.programs import ELASTICSEARCH_SOURCES as SOURCES
from deploy.services.unpacking import atomic_folder

TOOLS = ("javac", "mvn")


def build() -> None:
    """Arranges the jars as the distribution does, and compiles the launcher and the plugin."""
    jdk, mvn = programs.get("javac").parents[1], programs.get("mvn")
    with (
        atomic_folder(programs.get_elasticsearch_home()) as staging_dir,
        TemporaryDirectory() as temporary,
    ):
        modules = shutil.ignore_patterns("token-filters", "transport-netty4")
        shutil.copytree(SOURCES, staging_dir, ignore=modules, dirs_exist_ok=True)
        lib = staging_dir / "lib"
        netty, filters = (
            staging_dir / "modules/transport-netty4",
            staging_dir / "plugins/token-filters",
        )
        shutil.copytree(SOURCES / "transport-netty4", netty)
        shutil.copytree(SOURCES / "token-filters", filters)

        run(
            *(mvn, "--batch-mode", "--strict-checksums", "--file", staging_dir / "pom.xml"),
            f"-Dmaven.repo.local={temporary}/repository",  # leaves nothing in ~/.m2
            *("dependency:copy-dependencies", f"-DoutputDirectory={lib}"),
            JAVA_HOME=str(jdk),
        )
        for jar in lib.glob("*netty*.jar"):
            jar.rename(netty / jar.name)

        javac = [str(jdk / "bin/javac"), "--release", "17", "-cp", f"{lib}/*"]
        classes = f"{temporary}/classes"
        run(*javac, "-d", staging_dir / "launcher", staging_dir / "Launch.java")
        run(*javac, "-d", classes, filters / "TokenFilters.java")
        run(jdk / "bin/jar", "-cf", filters / "token-filters.jar", "-C", classes, ".")
