// needs org.springframework.boot:spring-boot-starter-web:3.5.6
// needs org.springframework.boot:spring-boot-loader-tools:3.5.6
package servers;

import dev.ordeal.harness.target.*;
import java.nio.file.*;
import java.util.List;
import java.util.spi.ToolProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.loader.tools.*;
import org.springframework.web.bind.annotation.*;

public class SpringBoot extends org.example.servers.Server {
  public Launch launch(NodeView view) throws Exception {
    List<Path> path = classPath().entries();
    Path jar = Path.of(path.get(0) + ".jar");
    if (!Files.exists(jar)) {
      ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
      tool.run(System.out, System.err, "cf", "" + jar, "-C", "" + path.get(0), "servers");
      // What Spring Boot's plugin for Maven does.
      Repackager packager = new Repackager(jar.toFile());
      packager.setMainClass(Application.class.getName());
      packager.repackage(
          add -> {
            for (Path library : path.subList(1, path.size())) {
              add.library(new org.springframework.boot.loader.tools.Library(library.toFile(), LibraryScope.COMPILE));
            }
          });
    }
    return Launch.of("java", "-jar", "" + jar, "--server.port=" + PORT);
  }
}

@EnableAutoConfiguration
@RestController
class Application {
  @PostMapping("/")
  String answer(@RequestBody String request) {
    return Items.answer(request);
  }

  public static void main(String[] arguments) {
    SpringApplication.run(Application.class, arguments);
  }
}
