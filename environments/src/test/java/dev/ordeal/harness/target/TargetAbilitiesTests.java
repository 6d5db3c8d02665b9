package dev.ordeal.harness.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.compose.ComposeSnapshot;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.simulated.image.ImageCache;
import dev.ordeal.environments.simulated.image.SavedArchives;
import dev.ordeal.environments.simulated.image.TestTar;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.targetapi.file.TargetFile;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Wraps a target that has every ability, in every way and in every pair of ways. */
class TargetAbilitiesTests {
  private static final Fault POWER = Faults.BUILT_IN.family("power");
  private static final Fault KILL = Faults.BUILT_IN.family("kill");
  private static final String COMPOSE_FILE = "abilities.yml";

  /** The methods of {@link Target} that describe its own nodes, which a Compose file replaces. */
  private static final Set<String> OF_OWN_NODES =
      Set.of(
          "changeMembers",
          "changesMembers",
          "description",
          "examine",
          "findings",
          "groups",
          "image",
          "launch",
          "members",
          "messageProgram",
          "metricsPort",
          "nodeNames",
          "planted",
          "plants",
          "ports",
          "programs",
          "simpler",
          "simulated",
          "upgraded",
          "version",
          "with",
          "worlds");

  @TempDir private static Path directory;

  /** Returns the interfaces that extend {@link Target}, so a new ability needs no line here. */
  private static List<Class<? extends Target>> abilities() throws Exception {
    List<Class<? extends Target>> abilities = new ArrayList<>();
    try (DirectoryStream<Path> sources =
        Files.newDirectoryStream(
            Path.of("../target-api/src/main/java/dev/ordeal/harness/target"), "[A-Z]*.java")) {
      for (Path source : sources) {
        String name = source.getFileName().toString().replace(".java", "");
        Class<?> type = Class.forName(Target.class.getPackageName() + "." + name);
        if (type.isInterface() && Target.class.isAssignableFrom(type)) {
          abilities.add(type.asSubclass(Target.class));
        }
      }
    }
    return abilities;
  }

  enum Wrapper {
    COMPOSE,
    FILE,
    JOINED,
    ROLE,
    SERVER;

    /** A Compose file refuses a system of roles as its clients. */
    boolean accepts(Target inner) {
      return this != COMPOSE || !TargetAbilities.of(inner).has(RoleTarget.class);
    }

    Target around(Target inner) throws IOException {
      return switch (this) {
        case FILE ->
            TargetFile.read(
                Files.writeString(directory.resolve("target.yml"), "built-in: inner").toString(),
                name -> inner);
        case COMPOSE -> servicesFor(inner);
        case JOINED -> new JoinedTarget(inner) {};
        case ROLE -> new OneRole(new Role("store", 3, inner));
        case SERVER -> Server.like(inner);
      };
    }
  }

  /** Remembers what Compose would say of a file, as a worker does, so that no engine is needed. */
  @BeforeAll
  static void knowComposeFile() throws Exception {
    Path archive =
        Files.write(
            directory.resolve("app.tar"),
            TestTar.saved("app:latest", "amd64", new TestTar().file("server", "").bytes()));
    String digest =
        new SavedArchives(ImageCache.ofThisUser(), List.of(archive))
            .find("app")
            .orElseThrow()
            .digest();
    String config =
        """
        {"services": {"app": {"image": "app", "command": ["/server"], "scale": 2}}}
        """;
    new ComposeSnapshot(COMPOSE_FILE, config, Map.of("app", digest), Map.of(), "", List.of())
        .remember();
  }

  private static Target servicesFor(Target clients) {
    return ComposeTarget.configured(clients, Map.of("compose", COMPOSE_FILE));
  }

  private record OneRole(Role role) implements RoleTarget {
    @Override
    public List<Role> roles() {
      return List.of(role);
    }

    @Override
    public String name() {
      return "system";
    }

    @Override
    public String description() {
      return "one role";
    }
  }

  /** Returns a target with one ability, which promises a majority but no power failure. */
  private static Target having(Class<? extends Target> ability) {
    Class<?>[] types = Stream.of(Promising.class, ability).distinct().toArray(Class<?>[]::new);
    InvocationHandler answers =
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "name", "toString" -> "inner";
              case "ports" -> List.of(new Port("client", 1, Port.Role.CLIENT));
              case "roles" -> List.of(new Role("part", 1, having(Promising.class)));
              case "borrowedClients", "survivedLoss", "survivedFaults", "oneLog", "suite" ->
                  Optional.empty();
              case "joining" -> proxy;
              case "valueBytes" -> 7;
              case "clients" -> having(Promising.class);
              default -> InvocationHandler.invokeDefault(proxy, method, arguments);
            };
    return (Target) Proxy.newProxyInstance(Promising.class.getClassLoader(), types, answers);
  }

  /** Public, so that the proxy may call its defaults. */
  public interface Promising extends SearchableTarget {
    @Override
    default Optional<String> unpromised(Fault fault) {
      return Optional.of("no fsync").filter(why -> fault.equals(POWER));
    }

    @Override
    default boolean replicatesOneLog() {
      return true;
    }

    @Override
    default boolean servesWithMajority() {
      return true;
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_wrapper_has_every_ability_that_does_not_depend_on_the_launch(Wrapper outer)
      throws Exception {
    assertThat(abilities()).contains(CheckedTarget.class).containsAll(TargetAbilities.OF_LAUNCH);
    for (Class<? extends Target> ability : abilities()) {
      for (Wrapper inner : Wrapper.values()) {
        if (!inner.accepts(having(ability)) || !outer.accepts(inner.around(having(ability)))) {
          continue;
        }
        Target wrapped = outer.around(inner.around(having(ability)));

        assertThat(TargetAbilities.of(wrapped).has(ability))
            .as("%s within %s", ability.getSimpleName(), inner)
            .isEqualTo(ability.isInstance(wrapped) || !TargetAbilities.OF_LAUNCH.contains(ability));
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_wrapper_keeps_the_promises_and_the_size_of_values(Wrapper outer) throws IOException {
    for (Wrapper inner : Wrapper.values()) {
      Target once = inner.around(having(LargeValueTarget.class));
      if (!outer.accepts(once)) {
        continue;
      }
      Target wrapped = outer.around(once);
      TargetAbilities abilities = TargetAbilities.of(wrapped);

      assertThat(abilities.unpromised(POWER)).as("%s", inner).contains("no fsync");
      assertThat(abilities.unpromised(KILL)).isEmpty();
      assertThat(LargeValueTarget.valueBytes(wrapped)).isEqualTo(7);
      assertThat(abilities.promisesOneLog()).isTrue();
      assertThat(abilities.promisesMajority())
          .isEqualTo(outer != Wrapper.ROLE && inner != Wrapper.ROLE);
    }
  }

  @Test
  void a_compose_file_leaves_all_but_its_nodes_to_the_target_of_its_clients() throws Exception {
    List<Method> asked = new ArrayList<>();
    Target plain = having(Promising.class);
    InvocationHandler recording =
        (proxy, method, arguments) -> {
          asked.add(method);
          return Set.of("client", "leaders", "ready").contains(method.getName())
              ? null
              : method.invoke(plain, arguments);
        };
    Target compose =
        servicesFor(
            (Target)
                Proxy.newProxyInstance(
                    Target.class.getClassLoader(), new Class<?>[] {Target.class}, recording));
    Map<Class<?>, Object> samples =
        Map.of(
            int.class,
            0,
            String.class,
            "register",
            Fault.class,
            KILL,
            ClientView.class,
            new ClientView("n1", "register", Map.of("n1", Map.of())));

    for (Method method : Target.class.getDeclaredMethods()) {
      if (Modifier.isPublic(method.getModifiers()) && !OF_OWN_NODES.contains(method.getName())) {
        asked.clear();
        method.invoke(compose, Stream.of(method.getParameterTypes()).map(samples::get).toArray());
        assertThat(asked).contains(method);
      }
    }
  }
}
