package raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import raft.Message.Request;

/**
 * The work that a {@link Core} leaves to its driver, which must persist the core's state first.
 * Leaving side effects to the driver keeps the core deterministic.
 */
final class Ready {

  /** A request to send. A leader numbers its requests, so it knows how fresh each reply is. */
  record Call(int to, Request request, int sequence) {}

  final List<Call> calls = new ArrayList<>();
  final List<ApplyMsg> committed = new ArrayList<>();

  /** Finished reads and changes, by the ticket that the driver gave each. */
  final Map<Long, Decision> decisions = new TreeMap<>();

  boolean hasLostLeadership;
}
