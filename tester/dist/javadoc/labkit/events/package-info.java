/** What failure reports may assume about a correct solution. */
package labkit.events;
