package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Role;
import dev.ordeal.harness.target.RoleTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The roles that a test has started so far. */
final class StartedRoles implements RoleTarget {
  private final List<Role> roles = new ArrayList<>();
  private final ClassLoader classes;

  /** Creates an empty system for a test with these classes. */
  StartedRoles(ClassLoader classes) {
    this.classes = classes;
  }

  ClassLoader classes() {
    return classes;
  }

  @Override
  public List<Role> roles() {
    return roles;
  }

  @Override
  public String name() {
    return "test";
  }

  @Override
  public String description() {
    return "What a test has started";
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    Thread.currentThread().setContextClassLoader(classes);
    return RoleTarget.super.ready(view);
  }
}
