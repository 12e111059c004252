#pragma once

#include "features/dashboards/contentrights/contentpermissionsservice.h"

namespace mdash {

/// Who created or changed an element, and when.
struct LibraryStamp
{
    qint64 at = 0; // database ms
    UserId userId;
    QString login, email;
};

/// A panel that is shared by several dashboards.
struct LibraryElement
{
    static constexpr qint64 panel = 1, variable = 2;

    qint64 id = 0;
    QString uid, name;
    qint64 kind = panel;
    QString type, description; // taken from the model
    qint64 version = 1;
    std::string model;
    ContentPermission folder; // the store sets only its id
    qint64 connections = 0, connectionsInTrash = 0;
    LibraryStamp created, updated;
};

/// Identifies a version of an element without loading its model.
struct LibraryVersion
{
    qint64 id = 0, version = 0, folderId = 0;
};

struct LibraryConnection
{
    qint64 id = 0;
    ContentPermission dashboard; // the store sets only its id
    LibraryStamp created;
};

/// Fields that are empty, absent or 0 do not filter.
struct LibrarySearch
{
    QString uid, name, excludedUid;
    QString text; // searched in name and description
    qint64 kind = 0;
    QStringList types;
    std::optional<std::set<qint64>> folderIds;
    QStringList folderUids; // in addition to folderIds
    bool isDescending = false;
    qint64 limit = 100, offset = 0;
};

} // namespace mdash
