package labkit.events;

import static org.apiguardian.api.API.Status.MAINTAINED;

import org.apiguardian.api.API;

/**
 * A record that a test passes to submit(), with a number by which its messages refer to that call.
 * The log and the timeline then give the call the same number, provided that the numbers increase.
 */
@API(status = MAINTAINED)
public interface NumberedRequest {
  int number();
}
