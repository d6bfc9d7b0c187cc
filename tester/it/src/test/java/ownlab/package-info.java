/**
 * Tests custom labs. Start with {@link ownlab.OwnLabTest}, which follows docs/authors/own-lab.md as
 * an instructor would, so that the page stays accurate.
 */
package ownlab;
