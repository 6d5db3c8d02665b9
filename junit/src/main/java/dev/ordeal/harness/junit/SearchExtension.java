package dev.ordeal.harness.junit;

import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.opentest4j.AssertionFailedError;

/** Provides the {@link Search} of a test, and fails a test that does not use it. */
final class SearchExtension implements ParameterResolver, AfterTestExecutionCallback {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(SearchExtension.class);

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
    return parameter.getParameter().getType() == Search.class;
  }

  @Override
  public Search resolveParameter(ParameterContext parameter, ExtensionContext test) {
    Search search = new Search(test);
    test.getStore(NAMESPACE).put(Search.class, search);
    return search;
  }

  @Override
  public void afterTestExecution(ExtensionContext test) {
    Search search = test.getStore(NAMESPACE).get(Search.class, Search.class);
    if (test.getExecutionException().isEmpty() && (search == null || !search.hasRun())) {
      throw new AssertionFailedError(
          "the test searched nothing: call run() of its Search, or return around(folder) from a method with @OrdealScenarios");
    }
  }
}
