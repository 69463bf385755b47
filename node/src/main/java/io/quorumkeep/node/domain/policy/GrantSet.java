// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import io.quorumkeep.node.domain.Account;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * All grants and roles at one log position. Immutable: {@link #with} and {@link #without} return
 * another.
 *
 * <p>A question costs one look-up for each path segment and group of the caller, and the grants
 * found there, whatever the number of all grants.
 *
 * <p>{@link #at} and {@link #forUse} give the grants as they hold for one request. Without that,
 * conditions count against the caller: a deny that has some counts, and an allow that has some does
 * not.
 */
public final class GrantSet {
  /** Grants in a cluster. */
  public static final int MAX_GRANTS = 10_000;

  public static final GrantSet NONE = of(List.of());

  private final NavigableMap<String, Grant> byId;
  // By the URI of a principal, by a prefix that ends with a slash, or by a group.
  private final NavigableMap<String, List<Grant>> byStem;

  private final RoleSet roles;
  private final boolean haveConditions;
  private final boolean haveFields;
  private final boolean haveBounds;
  private final @Nullable RequestContext request;
  private final @Nullable KeyUseContext use;
  private final List<String> groups;

  private GrantSet(NavigableMap<String, Grant> byId, RoleSet roles) {
    this.roles = roles;
    this.byId = byId;
    this.byStem = new TreeMap<>();
    for (Grant grant : byId.values()) {
      byStem.computeIfAbsent(grant.principal().stem(), stem -> new ArrayList<>()).add(grant);
    }
    this.haveConditions = byId.values().stream().anyMatch(grant -> !grant.conditions().isEmpty());
    this.haveFields = byId.values().stream().anyMatch(GrantSet::asksForFields);
    this.haveBounds = byId.values().stream().anyMatch(GrantSet::isBounded);
    this.request = null;
    this.use = null;
    this.groups = List.of();
  }

  private GrantSet(
      GrantSet all,
      @Nullable RequestContext request,
      @Nullable KeyUseContext use,
      List<String> groups) {
    this.roles = all.roles;
    this.byId = all.byId;
    this.byStem = all.byStem;
    this.haveConditions = all.haveConditions;
    this.haveFields = all.haveFields;
    this.haveBounds = all.haveBounds;
    this.request = request;
    this.use = use;
    this.groups = groups;
  }

  /**
   * The grants as they hold for one request.
   *
   * @param time its log time
   * @param source its address and port, as the audit record has them
   */
  public GrantSet at(Instant time, String source) {
    return haveConditions
        ? new GrantSet(this, new RequestContext(time, source), use, groups)
        : this;
  }

  /** The grants as they hold for one request, including those for the caller's groups. */
  public GrantSet at(Instant time, Origin origin) {
    return at(time, origin.source()).forAccount(origin.account());
  }

  /** A view in which every principal that is asked about has the groups of this account. */
  public GrantSet forAccount(Account account) {
    return groups.isEmpty() && account.groups().isEmpty()
        ? this
        : new GrantSet(this, request, use, account.qualifiedGroups());
  }

  /** These grants for the request that another set is for. Its address may not be known. */
  public GrantSet forCallerOf(GrantSet other, Instant time) {
    return new GrantSet(
        this,
        other.request == null ? new RequestContext(time, "") : other.request,
        null,
        other.groups);
  }

  /** The grants as they hold for one use of a key. */
  public GrantSet forUse(KeyUseContext useContext) {
    return new GrantSet(this, request, useContext, groups);
  }

  /** Whether {@link #forUse} makes a difference to any grant. */
  public boolean lookIntoUses() {
    return haveFields || haveBounds;
  }

  /** The grants that ask for fields in the associated data of such a use. */
  public List<Grant> askingForFields(Principal principal, Permission permission, String key) {
    if (!haveFields) {
      return List.of();
    }
    List<Grant> grants = naming(principal, permission);
    grants.removeIf(grant -> !asksForFields(grant) || !grant.resource().covers(key));
    return grants;
  }

  /**
   * The grant against whose bound an allowed use counts: of those with room, the one whose
   * principal is nearest, and then the first by name. Null if a grant without a bound allows it.
   */
  public @Nullable Grant counting(Principal principal, Permission permission, String key) {
    if (!haveBounds) {
      return null;
    }
    List<Grant> grants = naming(principal, permission);
    grants.removeIf(grant -> !allows(grant, key));
    return !grants.isEmpty() && grants.stream().allMatch(GrantSet::isBounded)
        ? grants.get(0)
        : null;
  }

  private static boolean asksForFields(Grant grant) {
    return !grant.conditions().associatedData().isEmpty();
  }

  private static boolean isBounded(Grant grant) {
    return grant.conditions().usesPerDay() > 0;
  }

  public static GrantSet of(Collection<Grant> grants) {
    return of(grants, RoleSet.BUILT_IN);
  }

  public static GrantSet of(Collection<Grant> grants, RoleSet roles) {
    NavigableMap<String, Grant> byId = new TreeMap<>();
    grants.forEach(grant -> byId.put(grant.id(), grant));
    return new GrantSet(byId, roles);
  }

  /** The groups that {@link #forAccount} has put into this view. */
  public List<String> groups() {
    return groups;
  }

  public RoleSet roles() {
    return roles;
  }

  /** The grants that name a role, in the order of their ids. */
  public List<Grant> ofRole(String roleId) {
    return list("", Integer.MAX_VALUE, grant -> grant.role().equals(roleId));
  }

  public @Nullable Grant find(String id) {
    return byId.get(id);
  }

  public int size() {
    return byId.size();
  }

  /** All grants, in the order of their ids. */
  public List<Grant> all() {
    return List.copyOf(byId.values());
  }

  /**
   * Grants in the order of their ids.
   *
   * @param after the id after which to begin; empty for the first
   */
  public List<Grant> list(String after, int limit, Predicate<Grant> wanted) {
    return byId.tailMap(after, false).values().stream().filter(wanted).limit(limit).toList();
  }

  public GrantSet with(Grant grant) {
    NavigableMap<String, Grant> next = new TreeMap<>(byId);
    next.put(grant.id(), grant);
    return new GrantSet(next, roles);
  }

  public GrantSet without(String id) {
    NavigableMap<String, Grant> next = new TreeMap<>(byId);
    next.remove(id);
    return new GrantSet(next, roles);
  }

  /**
   * Whether {@code principal} may do {@code permission} to {@code resource}: some grant allows it
   * for all of the resource, and none denies it for all of it. So a deny of one key does not reach
   * what is asked about everything; whoever answers with a list leaves out what is denied.
   *
   * @param resource the name of a key, or a pattern in its text form
   */
  public boolean allow(Principal principal, Permission permission, String resource) {
    return allow(principal, permission, resource, Denies.OF_ALL_OF_IT);
  }

  /**
   * As {@link #allow}, and no grant denies it for any part of the resource either. This is asked
   * where a pattern gives something away: else a denied key could be had by way of the pattern.
   */
  boolean allowEveryPart(Principal principal, Permission permission, String resource) {
    return allow(principal, permission, resource, Denies.OF_ANY_PART);
  }

  /** As {@link #allow}, had nobody denied anything. */
  public boolean allowWithoutDenies(Principal principal, Permission permission, String resource) {
    return allow(principal, permission, resource, Denies.NONE);
  }

  private boolean allow(Principal principal, Permission permission, String resource, Denies count) {
    String uri = principal.uri();
    Verdict verdict = evaluate(byStem.get(uri), permission, resource, count, Verdict.SILENT);
    int slash = uri.lastIndexOf('/');
    while (slash > 0 && verdict != Verdict.DENIED) {
      verdict =
          evaluate(byStem.get(uri.substring(0, slash + 1)), permission, resource, count, verdict);
      slash = uri.lastIndexOf('/', slash - 1);
    }
    for (int i = 0; i < groups.size() && verdict != Verdict.DENIED; i++) {
      verdict = evaluate(byStem.get(groups.get(i)), permission, resource, count, verdict);
    }
    return verdict == Verdict.ALLOWED;
  }

  /**
   * Why a question was answered with no. Where several grants say the same, it names the one whose
   * principal is nearest, and then the first by name. But a grant that lacks nothing except room
   * under its bound comes before all others that would allow.
   */
  public Denial denial(Principal principal, Permission permission, String resource) {
    List<Grant> grants = naming(principal, permission);
    boolean isAllowed = allowWithoutDenies(principal, permission, resource);
    // If the whole is allowed, the question was about every part.
    Denies count =
        allow(principal, permission, resource) ? Denies.OF_ANY_PART : Denies.OF_ALL_OF_IT;
    String deny =
        grants.stream()
            .filter(grant -> denies(grant, resource, count))
            .findFirst()
            .map(grant -> "grants/" + grant.id())
            .orElse("");
    if (isAllowed) {
      return new Denial(permission, deny, "", "");
    }
    String unmet =
        grants.stream()
            .filter(
                grant -> grant.effect() == GrantEffect.ALLOW && grant.resource().covers(resource))
            .sorted(
                Comparator.comparing(
                    grant -> !unmet(grant).equals(Optional.of(Conditions.USES_PER_DAY))))
            .findFirst()
            .map(grant -> unmet(grant).orElse(null) + " of grants/" + grant.id())
            .orElse("");
    return new Denial(permission, deny, permission + " on " + resource, unmet);
  }

  /** What the allows of a permission are about. None count if it is denied for everything. */
  public List<ResourcePattern> allowedPatterns(Principal principal, Permission permission) {
    List<Grant> grants = naming(principal, permission);
    String everything = ResourcePattern.EVERYTHING.text();
    return grants.stream().anyMatch(grant -> denies(grant, everything, Denies.OF_ALL_OF_IT))
        ? List.of()
        : grants.stream()
            .filter(grant -> grant.effect() == GrantEffect.ALLOW && unmet(grant).isEmpty())
            .map(Grant::resource)
            .toList();
  }

  /** Whether any allow is for the principal, whatever its conditions. */
  public boolean allowAnything(Principal principal) {
    return naming(principal).stream().anyMatch(grant -> grant.effect() == GrantEffect.ALLOW);
  }

  /** What the principal may do, for each of the first {@code limit} patterns that it is allowed. */
  public SortedMap<String, Set<Permission>> permissionsOf(Principal principal, int limit) {
    List<Grant> grants = naming(principal);
    grants.removeIf(grant -> unmet(grant).isPresent());
    NavigableMap<String, Set<Permission>> allowed = new TreeMap<>();
    for (Grant grant : grants) {
      if (grant.effect() == GrantEffect.ALLOW) {
        allowed
            .computeIfAbsent(grant.resource().text(), text -> EnumSet.noneOf(Permission.class))
            .addAll(grant.permissions());
      }
      if (allowed.size() > limit) {
        allowed.pollLastEntry();
      }
    }
    grants.removeIf(grant -> grant.effect() == GrantEffect.ALLOW);
    allowed.forEach((resource, permissions) ->
        grants.stream()
            .filter(deny -> deny.resource().covers(resource))
            .forEach(deny -> permissions.removeAll(deny.permissions())));
    return allowed;
  }

  /** The grants for a principal: the nearest first, and those for its groups last. */
  List<Grant> naming(Principal principal) {
    String uri = principal.uri();
    List<Grant> grants = new ArrayList<>(byStem.getOrDefault(uri, List.of()));
    for (int slash = uri.lastIndexOf('/'); slash > 0; slash = uri.lastIndexOf('/', slash - 1)) {
      grants.addAll(byStem.getOrDefault(uri.substring(0, slash + 1), List.of()));
    }
    groups.forEach(group -> grants.addAll(byStem.getOrDefault(group, List.of())));
    return grants;
  }

  private List<Grant> naming(Principal principal, Permission permission) {
    List<Grant> grants = naming(principal);
    grants.removeIf(grant -> !grant.permissions().contains(permission));
    return grants;
  }

  private boolean denies(Grant grant, String resource, Denies count) {
    return grant.effect() == GrantEffect.DENY
        && count.includes(grant.resource(), resource)
        && unmet(grant).isEmpty();
  }

  private boolean allows(Grant grant, String resource) {
    return grant.effect() == GrantEffect.ALLOW
        && grant.resource().covers(resource)
        && unmet(grant).isEmpty();
  }

  /** The condition for which a grant does not count, or empty if it counts. */
  private Optional<String> unmet(Grant grant) {
    if (grant.conditions().isEmpty()) {
      return Optional.empty();
    }
    if (request == null) {
      return grant.effect() == GrantEffect.DENY ? Optional.empty() : Optional.of("conditions");
    }
    return grant.conditions().unmet(grant, request, use);
  }

  private Verdict evaluate(
      @Nullable List<Grant> grants,
      Permission permission,
      String resource,
      Denies count,
      Verdict before) {
    Verdict verdict = before;
    if (grants == null) {
      return verdict;
    }
    for (Grant grant : grants) {
      if (!grant.permissions().contains(permission)) {
        continue;
      }
      if (denies(grant, resource, count)) {
        return Verdict.DENIED;
      }
      if (allows(grant, resource)) {
        verdict = Verdict.ALLOWED;
      }
    }
    return verdict;
  }

  /** Which denies count for a question. */
  private enum Denies {
    OF_ALL_OF_IT,
    OF_ANY_PART,
    NONE;

    boolean includes(ResourcePattern denied, String resource) {
      return switch (this) {
        case OF_ALL_OF_IT -> denied.covers(resource);
        case OF_ANY_PART -> denied.overlaps(resource);
        case NONE -> false;
      };
    }
  }

  private enum Verdict {
    SILENT,
    ALLOWED,
    DENIED
  }
}
