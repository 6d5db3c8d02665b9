package dev.ordeal.target;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** Holds these targets to what a target in a jar of a user can do. */
class ArchitectureTests {
  @Test
  void targets_know_the_api_for_targets_and_nothing_else_of_ordeal() {
    noClasses()
        .that()
        .resideInAPackage("dev.ordeal.target..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("dev.ordeal..")
                .and(
                    DescribedPredicate.not(
                        resideInAnyPackage(
                            "dev.ordeal.target..",
                            "dev.ordeal.harness.target",
                            "dev.ordeal.workload..",
                            "dev.ordeal.nemesis", // A target can refuse a fault.
                            "dev.ordeal.history"))))
        .check(
            new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("dev.ordeal.target"));
  }
}
