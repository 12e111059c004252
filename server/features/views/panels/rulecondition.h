#pragma once

#include "panels/panelview.h"
#include "panels/views/redranges.h"

namespace mdash {

/// Adds the steps with which @p rule fires for the red ranges of @p queries, which must not be empty. @p notices names the queries and
/// series that one rule cannot cover.
void addRuleCondition(std::vector<QueryRedRanges> queries, const std::string &reducer, view::ExportedQueries &rule,
                      std::vector<Notice> &notices);

} // namespace mdash
