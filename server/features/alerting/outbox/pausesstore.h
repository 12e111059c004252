#pragma once

#include "base/epochtime.h"
#include "platform/storage/database.h"

#include <map>

namespace mdash {

/// The pauses that receivers have asked for, shared by all nodes. A target identifies a URL and a credential.
class PausesStore
{
public:
    explicit PausesStore(Database &database) : m_database(database) {}

    /// The remaining time of each of @p targets that is paused.
    [[nodiscard]] Result<std::map<std::string, Millis>> remaining(const SqlValues &targets);
    /// Pauses @p target for at least @p duration from now.
    Result<void> extend(const std::string &target, Millis duration);
    /// Pauses @p target for @p duration or until release(). False if it is already paused.
    [[nodiscard]] Result<bool> reserve(const std::string &target, Millis duration);
    Result<void> release(const std::string &target);

private:
    Database &m_database;
};

} // namespace mdash
