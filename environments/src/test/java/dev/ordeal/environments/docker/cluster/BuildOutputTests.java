package dev.ordeal.environments.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.BuildResponseItem;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class BuildOutputTests {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  private final List<String> reported = new ArrayList<>();
  private final BuildOutput output =
      new BuildOutput("x:1", (step, detail) -> reported.add(step + ": " + detail));

  @Test
  void reports_steps_layers_and_what_commands_print() throws Exception {
    engineSays("{'stream': 'Step 1/2 : FROM debian\\n'}");
    engineSays(
        "{'status': 'Downloading', 'id': 'a1b2',"
            + " 'progressDetail': {'current': 12000000, 'total': 28000000}}");
    engineSays("{'stream': ' ---> 0123456789ab\\n'}");
    engineSays("{'stream': 'Step 2/2 : RUN make\\n'}");
    engineSays("{'stream': '\\u001b[91mcompiling\\n'}");

    assertThat(reported)
        .containsExactly(
            "building image x:1: needed once, until its files change",
            "building image x:1, step 1 of 2: FROM debian",
            "building image x:1, step 1 of 2: a1b2 Downloading 12 of 28 MB",
            "building image x:1, step 2 of 2: RUN make",
            "building image x:1, step 2 of 2: compiling");
  }

  @Test
  void keeps_why_a_build_failed() throws Exception {
    engineSays("{'stream': 'make: no rule\\n'}");
    engineSays("{'errorDetail': {'message': 'make returned 2'}, 'error': 'make returned 2'}");

    assertThat(output.lastLine()).isEqualTo("make: no rule");
    assertThat(output.error()).isEqualTo("make returned 2");
  }

  private void engineSays(String json) throws Exception {
    output.onNext(JSON.readValue(json.replace('\'', '"'), BuildResponseItem.class));
  }
}
