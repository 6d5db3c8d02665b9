// needs org.apache.tomcat.embed:tomcat-embed-core:11.0.11
package servers;

import jakarta.servlet.http.*;
import java.io.IOException;
import org.apache.catalina.Context;

public class Tomcat extends org.example.servers.Server {
  public static class Node extends HttpServlet {
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
        throws IOException {
      response.getWriter().print(Items.answer(request.getReader().readLine()));
    }

    public static void main(String[] arguments) throws Exception {
      var tomcat = new org.apache.catalina.startup.Tomcat();
      tomcat.setPort(PORT);
      tomcat.getConnector();
      Context root = tomcat.addContext("", null);
      tomcat.addServlet("", "items", new Node());
      root.addServletMappingDecoded("/", "items");
      tomcat.start();
      tomcat.getServer().await();
    }
  }
}
