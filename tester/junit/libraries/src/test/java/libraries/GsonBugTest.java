package libraries;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.Gson;
import labkit.junit.SimulatedTest;

class GsonBugTest {

  static class Team {
    Player captain;
  }

  static class Player {
    Team team = new Team();
  }

  @SimulatedTest
  void serializesCyclicTypesFromTwoThreads() throws Exception {
    Gson gson = new Gson();
    Concurrently.run(
        () -> assertEquals("{}", gson.toJson(new Team())),
        () -> assertEquals("{\"team\":{}}", gson.toJson(new Player())));
  }
}
