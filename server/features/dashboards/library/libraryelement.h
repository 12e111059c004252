#pragma once

#include "features/contentrights/contentrightsservice.h"

namespace mdash {

/// Who did something to an element, and when.
struct LibraryStamp
{
    qint64 at = 0; // database ms
    UserId userId;
    QString login, email;
};

/// A panel that several dashboards show.
struct LibraryElement
{
    static constexpr qint64 panel = 1, variable = 2;

    qint64 id = 0;
    QString uid, name;
    qint64 kind = panel;
    QString type, description; // as the model says
    qint64 version = 1;
    std::string model;
    ContentRight folder; // the store knows its id alone
    qint64 connections = 0;
    LibraryStamp created, updated;
};

/// Which state of an element it is, without its weight.
struct LibraryVersion
{
    qint64 id = 0, version = 0, folderId = 0;
};

struct LibraryConnection
{
    qint64 id = 0;
    ContentRight dashboard; // the store knows its id alone
    LibraryStamp created;
};

/// What is empty, absent or 0 does not restrict.
struct LibrarySearch
{
    QString uid, name, excludedUid;
    QString text; // in name or description
    qint64 kind = 0;
    QStringList types;
    std::optional<std::set<qint64>> folderIds;
    QStringList folderUids; // as further folderIds
    bool isDescending = false;
    qint64 limit = 100, offset = 0;
};

} // namespace mdash
