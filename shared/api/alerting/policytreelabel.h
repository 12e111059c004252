#pragma once

namespace mdash {

/// A child of the default policy that matches only this label is a named policy tree.
inline constexpr char namedTreeLabel[] = "__grafana_managed_route__";

} // namespace mdash
