mdash_add_library(mdash_config
    SOURCES alertingswitches.cpp comparedsettings.cpp expander.cpp inifile.cpp protections.cpp settingkeys.cpp spelling.cpp
        settinglist.cpp settings.cpp settingsloader.cpp unsupportedsettings.cpp
    LINKS mdash_base Qt6::Network)
qt_add_resources(mdash_config mdash_config_files PREFIX /config FILES defaults.ini)
