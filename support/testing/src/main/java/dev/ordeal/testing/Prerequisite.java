package dev.ordeal.testing;

/**
 * What a test may need beyond Linux, a JDK and Maven. Tests ask through {@link Needs}, and {@code
 * ORDEAL_ALLOWED_SKIPS} lists these names.
 */
public enum Prerequisite {
  ROOT,
  /** A user to whom file permissions apply. */
  ORDINARY_USER,
  /** The right to create mount and network namespaces, and the tools that set them up. */
  NAMESPACES,
  /** A file of {@code /dev} that containers often lack, such as that for loop devices. */
  DEVICES,
  /** Linux on x86-64 or arm64 that allows {@code ptrace}. */
  TRACING,
  JDK_25,
  /** An engine that answers, and its command line. */
  DOCKER,
  COMPOSE,
  /** The plugin {@code docker compose}, which knows more keys than Compose 1. */
  COMPOSE_2,
  /** The cluster of {@code .ci/cluster}, with its variables set. */
  KUBERNETES,
  /** The engines that {@code ORDEAL_ENGINES} names. */
  SEVERAL_ENGINES,
  /** A compiler or interpreter: C, Go, Python, Node.js or Ruby. */
  LANGUAGES,
  /** The module psutil, and Python's own tests. */
  PYTHON_MODULES,
  /** An installed server: etcd, NATS, Redis, PostgreSQL or MariaDB. */
  SERVERS,
  CHROMIUM,
  PROMETHEUS,
  KNOSSOS,
  /** See {@link RecordedHistories}. */
  RECORDED_HISTORIES
}
