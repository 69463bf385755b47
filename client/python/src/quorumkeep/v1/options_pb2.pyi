# SPDX-License-Identifier: Apache-2.0
from google.protobuf import descriptor_pb2 as _descriptor_pb2
from quorumkeep.v1 import feature_level_pb2 as _feature_level_pb2
from quorumkeep.v1 import permission_pb2 as _permission_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor
METHOD_SINCE_FIELD_NUMBER: _ClassVar[int]
method_since: _descriptor.FieldDescriptor
FIELD_SINCE_FIELD_NUMBER: _ClassVar[int]
field_since: _descriptor.FieldDescriptor
VALUE_SINCE_FIELD_NUMBER: _ClassVar[int]
value_since: _descriptor.FieldDescriptor

class AfterRestore(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    AFTER_RESTORE_UNSPECIFIED: _ClassVar[AfterRestore]
    AFTER_RESTORE_NOTHING: _ClassVar[AfterRestore]
    AFTER_RESTORE_COUNT: _ClassVar[AfterRestore]
    AFTER_RESTORE_RESERVE: _ClassVar[AfterRestore]
    AFTER_RESTORE_REPORT: _ClassVar[AfterRestore]
    AFTER_RESTORE_REPLAY: _ClassVar[AfterRestore]
    AFTER_RESTORE_HOLD: _ClassVar[AfterRestore]
AFTER_RESTORE_UNSPECIFIED: AfterRestore
AFTER_RESTORE_NOTHING: AfterRestore
AFTER_RESTORE_COUNT: AfterRestore
AFTER_RESTORE_RESERVE: AfterRestore
AFTER_RESTORE_REPORT: AfterRestore
AFTER_RESTORE_REPLAY: AfterRestore
AFTER_RESTORE_HOLD: AfterRestore
OPERATION_FIELD_NUMBER: _ClassVar[int]
operation: _descriptor.FieldDescriptor
AFTER_RESTORE_FIELD_NUMBER: _ClassVar[int]
after_restore: _descriptor.FieldDescriptor
AUDITED_FIELD_NUMBER: _ClassVar[int]
audited: _descriptor.FieldDescriptor
SECRET_FIELD_NUMBER: _ClassVar[int]
secret: _descriptor.FieldDescriptor
ALSO_NEEDS_FIELD_NUMBER: _ClassVar[int]
also_needs: _descriptor.FieldDescriptor

class Operation(_message.Message):
    __slots__ = ("number", "permissions", "resource")
    NUMBER_FIELD_NUMBER: _ClassVar[int]
    PERMISSIONS_FIELD_NUMBER: _ClassVar[int]
    RESOURCE_FIELD_NUMBER: _ClassVar[int]
    number: int
    permissions: _containers.RepeatedScalarFieldContainer[_permission_pb2.Permission]
    resource: str
    def __init__(self, number: _Optional[int] = ..., permissions: _Optional[_Iterable[_Union[_permission_pb2.Permission, str]]] = ..., resource: _Optional[str] = ...) -> None: ...
