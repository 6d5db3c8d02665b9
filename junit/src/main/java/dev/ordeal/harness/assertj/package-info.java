/**
 * AssertJ assertions for verdicts, histories and results of trials. Read first: {@link
 * dev.ordeal.harness.assertj.OrdealAssertions}. Only users of this package need AssertJ on their
 * class path.
 */
package dev.ordeal.harness.assertj;
