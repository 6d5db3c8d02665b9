package io.quarkus.test.junit;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Ordeal knows the extensions of Quarkus by this package. The real one needs a Maven project. */
public final class StandInExtension implements BeforeAllCallback {
  @Override
  public void beforeAll(ExtensionContext test) {
    System.out.println("The application has started.");
  }
}
