#pragma once

#include "panels/upgrade/jsontree.h"

#include <functional>
#include <span>

/// The objects within a spec, each to its classic form and back.
namespace mdash::v2 {

using Names = std::initializer_list<std::string_view>;
using Words = std::span<const std::string_view>; // for what classic JSON has numbers

/// `{kind, spec}`
[[nodiscard]] JsonTree ofKind(std::string_view kind, JsonTree spec);
/// Leaves out null.
void put(JsonTree &to, std::string_view name, JsonTree value);
void copyMembers(const JsonTree &from, JsonTree &to, Names names);
/// An object, whatever @p object is.
[[nodiscard]] JsonTree without(const JsonTree &object, Names names = {});
/// Puts the members of @p more behind those of @p object; where both have a name, that of @p object counts.
void addMembers(JsonTree &object, const JsonTree &more);
[[nodiscard]] JsonTree mapped(const JsonTree &list, const std::function<JsonTree(const JsonTree &)> &convert);
/// The elements of the list at @p path, to be changed; none if there is no list.
[[nodiscard]] std::span<JsonTree> listAt(JsonTree &object, Names path);
[[nodiscard]] int numberOfWord(const JsonTree &word, Words words);
[[nodiscard]] std::string_view wordOfNumber(const JsonTree &number, Words words);

/// `{type, uid}` of what has `group` and `datasource`; null if it says neither.
[[nodiscard]] JsonTree classicSource(const JsonTree &holder);
void setSource(JsonTree &holder, const JsonTree &classic);
[[nodiscard]] JsonTree dataQuery(const JsonTree &source, JsonTree spec);

/// "rows" or "tabs" for a layout of those; else empty.
[[nodiscard]] std::string_view sectionListOf(const JsonTree &layout);
/// Visits the spec of every row and tab within @p holder, which has a `layout`, in the order of the document.
void forEachSection(JsonTree &holder, const std::function<void(JsonTree &)> &visit);

[[nodiscard]] JsonTree classicPanel(const JsonTree &element);
[[nodiscard]] JsonTree elementOf(const JsonTree &panel);

[[nodiscard]] JsonTree classicVariable(const JsonTree &variable);
/// Null for a type that schema v2 lacks.
[[nodiscard]] JsonTree variableOf(const JsonTree &classic);
/// All of a dashboard but its panels and variables.
[[nodiscard]] JsonTree classicSettings(const JsonTree &spec);
[[nodiscard]] JsonTree settingsOf(const JsonTree &classic);

} // namespace mdash::v2
