package dev.ordeal.testing;

import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Drops the methods of other shares before {@link SkipRules} would, so that their classes are not
 * set up.
 */
public final class NightlyShareFilter implements PostDiscoveryFilter {
  /** JUnit creates it. */
  public NightlyShareFilter() {}

  @Override
  public FilterResult apply(TestDescriptor test) {
    String share = System.getProperty(NightlyShare.PROPERTY);
    return FilterResult.includedIf(
        share == null
            || !test.getTags().contains(TestTag.create("nightly"))
            || !NightlyShare.parse(share).leavesOut(test.getUniqueId()));
  }
}
