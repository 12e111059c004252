#pragma once

#include "panels/upgrade/jsontree.h"

#include <functional>
#include <span>

/// Converts the objects in a spec to their classic form and back.
namespace mdash::v2 {

using Names = std::initializer_list<std::string_view>;
using Words = std::span<const std::string_view>; // names for values that are numbers in classic JSON

/// `{kind, spec}`
[[nodiscard]] JsonTree ofKind(std::string_view kind, JsonTree spec);
/// Does nothing if @p value is null.
void put(JsonTree &to, std::string_view name, JsonTree value);
void copyMembers(const JsonTree &from, JsonTree &to, Names names);
/// Always returns an object, even if @p object is not one.
[[nodiscard]] JsonTree without(const JsonTree &object, Names names = {});
/// Appends the fields of @p more to @p object. If both have a field, that of @p object is kept.
void addMembers(JsonTree &object, const JsonTree &more);
[[nodiscard]] JsonTree mapped(const JsonTree &list, const std::function<JsonTree(const JsonTree &)> &convert);
/// Returns the mutable elements of the list at @p path, or none if there is no list.
[[nodiscard]] std::span<JsonTree> listAt(JsonTree &object, Names path);
[[nodiscard]] int numberOfWord(const JsonTree &word, Words words);
[[nodiscard]] std::string_view wordOfNumber(const JsonTree &number, Words words);

/// Returns `{type, uid}` for an object with `group` and `datasource`, or null if it has neither.
[[nodiscard]] JsonTree classicSource(const JsonTree &parent);
void setSource(JsonTree &parent, const JsonTree &classic);
[[nodiscard]] JsonTree dataQuery(const JsonTree &source, JsonTree spec);

/// Returns "rows" or "tabs" for a layout of that kind, and an empty string otherwise.
[[nodiscard]] std::string_view sectionListOf(const JsonTree &layout);
/// Visits the spec of every row and tab in @p parent, which has a `layout`, in document order.
void forEachSection(JsonTree &parent, const std::function<void(JsonTree &)> &visit);

[[nodiscard]] JsonTree classicPanel(const JsonTree &element);
[[nodiscard]] JsonTree elementOf(const JsonTree &panel);

[[nodiscard]] JsonTree classicVariable(const JsonTree &variable);
/// Returns null for a variable type that schema v2 lacks.
[[nodiscard]] JsonTree variableOf(const JsonTree &classic);
/// Converts everything in a dashboard except its panels and variables.
[[nodiscard]] JsonTree classicSettings(const JsonTree &spec);
[[nodiscard]] JsonTree settingsOf(const JsonTree &classic);

} // namespace mdash::v2
