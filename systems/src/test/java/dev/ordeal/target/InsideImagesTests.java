package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.target.hazelcast.node.Promotion;
import dev.ordeal.target.kafka.FormattingStart;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InsideImagesTests {
  @ParameterizedTest
  @ValueSource(classes = {Promotion.class, FormattingStart.class})
  void a_class_that_runs_in_a_chosen_image_needs_only_java_17(Class<?> type) throws IOException {
    try (InputStream file = type.getResourceAsStream(type.getSimpleName() + ".class")) {
      assertThat(ClassFile.of().parse(file.readAllBytes()).majorVersion())
          .isEqualTo(ClassFile.JAVA_17_VERSION);
    }
  }
}
